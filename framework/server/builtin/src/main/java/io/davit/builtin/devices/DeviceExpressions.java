package io.davit.builtin.devices;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.cel.Compilation;
import io.davit.cel.Compiler;
import io.davit.cel.DeviceFacts;

/**
 * Validates the CEL expressions that select devices by attributes and capacity.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/dynamic-resource-allocation/">Dynamic resource
 *     allocation</a>
 */
final class DeviceExpressions {

    private static final long MAX_COST = 1_000_000;

    private DeviceExpressions() {}

    /** Checks that the expression has a boolean or dynamic type, and stays within the cost limit. */
    static void validate(Field expression, FieldValidator fieldValidator) {
        switch (Compiler.compile(expression.text(), DeviceFacts.DECLARATIONS, DeviceFacts.RESULTS)) {
            case Compilation.Compiled compiled -> {
                if (compiled.estimate().max() > MAX_COST) {
                    fieldValidator.forbidden(expression, "too complex, exceeds cost limit");
                }
            }
            case Compilation.Rejected rejected -> fieldValidator.reportInvalidString(expression, rejected.message());
            case Compilation.Mistyped mistyped ->
                fieldValidator.reportInvalidString(
                        expression, "must evaluate to bool or the unknown type, not " + mistyped.found());
        }
    }
}
