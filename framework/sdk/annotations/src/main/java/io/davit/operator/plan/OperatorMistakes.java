package io.davit.operator.plan;

import java.util.List;

/** The class of an operator or a webhook cannot be used as it is written. Each mistake names the method and the remedy. */
public final class OperatorMistakes extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final List<String> mistakes;

    OperatorMistakes(List<String> mistakes) {
        super(String.join("\n", mistakes));
        this.mistakes = List.copyOf(mistakes);
    }

    public List<String> mistakes() {
        return mistakes;
    }
}
