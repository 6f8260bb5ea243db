package io.davit.model.quantity;

/** Thrown for an invalid quantity, with Kubernetes' message. */
public final class QuantityFormatException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    static final String INVALID_FORMAT_MESSAGE =
            "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
    static final String INVALID_NUMBER_MESSAGE = "unable to parse numeric part of quantity";
    static final String INVALID_SUFFIX_MESSAGE = "unable to parse quantity's suffix";

    QuantityFormatException(String message) {
        super(message);
    }

    public String message() {
        String message = getMessage();
        return message == null ? INVALID_FORMAT_MESSAGE : message;
    }
}
