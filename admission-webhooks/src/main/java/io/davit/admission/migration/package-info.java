/** Converts the policies of Kyverno and Gatekeeper into admission policies in CEL. */
@NullMarked
package io.davit.admission.migration;

import org.jspecify.annotations.NullMarked;
