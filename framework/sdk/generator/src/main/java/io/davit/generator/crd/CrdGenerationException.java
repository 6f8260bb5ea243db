package io.davit.generator.crd;

import java.util.List;

/** Thrown if CRDs cannot be generated from the classes. Each error names the field and the fix. */
public final class CrdGenerationException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    private final List<String> errors;

    CrdGenerationException(List<String> errors) {
        super(String.join("\n", errors));
        this.errors = List.copyOf(errors);
    }

    public List<String> errors() {
        return errors;
    }
}
