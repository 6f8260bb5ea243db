package io.davit.operator.plan;

import java.util.List;

/** Thrown if an operator or webhook class is invalid. Each error names the method and the fix. */
public final class InvalidOperatorException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final List<String> mistakes;

    InvalidOperatorException(List<String> mistakes) {
        super(String.join("\n", mistakes));
        this.mistakes = List.copyOf(mistakes);
    }

    public List<String> mistakes() {
        return mistakes;
    }
}
