package io.davit.registry.write;

/** The {@code fieldValidation} parameter, which controls how unknown and duplicate fields are handled. */
public enum FieldValidation {
    IGNORE,
    WARN,
    STRICT;

    /** Parses the query parameter. The default is to warn. */
    public static FieldValidation of(String text) {
        return switch (text) {
            case "Ignore" -> IGNORE;
            case "Strict" -> STRICT;
            default -> WARN;
        };
    }
}
