package io.davit.policy;

import io.davit.model.error.Reason;
import java.util.List;
import java.util.OptionalInt;

/**
 * The result of a validating policy for one request and one parameter object.
 *
 * @param denials the failed validations
 * @param annotations the audit annotations
 * @param failures audit annotations that failed to evaluate, which deny the request regardless of the binding's actions
 */
record PolicyDecision(List<Denial> denials, List<Annotation> annotations, List<String> failures) {

    static final PolicyDecision EMPTY = new PolicyDecision(List.of(), List.of(), List.of());

    /**
     * A validation that is false or failed to evaluate.
     *
     * @param index its index in the policy
     * @param isError whether it failed to evaluate
     */
    record Denial(int index, String message, Reason reason, boolean isError) {

        OptionalInt falseValidation() {
            return isError ? OptionalInt.empty() : OptionalInt.of(index);
        }
    }

    record Annotation(String key, String value) {}

    /** Returns the result of a policy that could not be evaluated. */
    static PolicyDecision failed(String reason) {
        return new PolicyDecision(List.of(new Denial(0, reason, Reason.INVALID, true)), List.of(), List.of());
    }
}
