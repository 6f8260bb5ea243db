/** Admission webhooks: who is asked about a write, what they are told, and what their answers do. */
@NullMarked
package io.davit.registry.webhook.admission;

import org.jspecify.annotations.NullMarked;
