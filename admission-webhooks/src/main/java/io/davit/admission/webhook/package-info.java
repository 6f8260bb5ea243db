/** Serves policies as admission webhooks and builds their webhook configurations. */
@NullMarked
package io.davit.admission.webhook;

import org.jspecify.annotations.NullMarked;
