/**
 * Writes status in the form that {@code kubectl wait} and GitOps tools understand, and computes the readiness of other
 * objects.
 */
@NullMarked
package io.davit.operator.runtime.status;

import org.jspecify.annotations.NullMarked;
