/** Converts the CEL policies of Kyverno and Gatekeeper into ValidatingAdmissionPolicies. */
@NullMarked
package io.davit.admission.migration;

import org.jspecify.annotations.NullMarked;
