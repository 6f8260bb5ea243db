package io.davit.operator.plan;

import java.util.List;

/** Thrown if an operator or webhook class is invalid. Each error names the method and the fix. */
public final class InvalidOperatorException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final List<String> errors;

    InvalidOperatorException(List<String> errors) {
        super(String.join("\n", errors));
        this.errors = List.copyOf(errors);
    }

    public List<String> errors() {
        return errors;
    }
}
