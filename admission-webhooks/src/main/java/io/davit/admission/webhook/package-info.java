/** Policies as admission webhooks: what the API server is told to ask, and the answers. */
@NullMarked
package io.davit.admission.webhook;

import org.jspecify.annotations.NullMarked;
