/** Admission webhooks: matching, calls and response handling. */
@NullMarked
package io.davit.registry.webhook.admission;

import org.jspecify.annotations.NullMarked;
