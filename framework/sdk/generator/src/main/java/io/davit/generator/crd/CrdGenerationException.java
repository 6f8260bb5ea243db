package io.davit.generator.crd;

import java.util.List;

/** Thrown if CRDs cannot be generated from the classes. Each error names the field and the fix. */
public final class CrdGenerationException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final List<String> mistakes;

    CrdGenerationException(List<String> mistakes) {
        super(String.join("\n", mistakes));
        this.mistakes = List.copyOf(mistakes);
    }

    public List<String> mistakes() {
        return mistakes;
    }
}
