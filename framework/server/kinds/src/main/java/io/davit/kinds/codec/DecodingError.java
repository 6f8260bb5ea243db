package io.davit.kinds.codec;

/** The reason why a value cannot be decoded into its field's type. */
public sealed interface DecodingError {

    /** Returns the message of Go's {@code encoding/json}. */
    String message();

    /**
     * The value has the wrong JSON type.
     *
     * @param actual the actual value, such as {@code string} or {@code number 1.5}
     * @param field the field, such as {@code Deployment.spec.replicas}; empty if the value is not in a field
     * @param type the expected type, such as {@code int32}
     */
    record WrongType(String actual, String field, String type) implements DecodingError {

        /** Returns whether a number has a fraction or exponent where an integer is expected. */
        public boolean isFraction() {
            return actual.startsWith("number ")
                    && actual.chars().anyMatch(c -> c == '.' || c == 'e' || c == 'E')
                    && type.contains("int");
        }

        @Override
        public String message() {
            return field.isEmpty()
                    ? messageWithoutField()
                    : "json: cannot unmarshal " + actual + " into Go struct field " + field + " of type " + type;
        }

        public String messageWithoutField() {
            return "json: cannot unmarshal " + actual + " into Go value of type " + type;
        }
    }

    /** The value has an invalid format for its type, such as a time or quantity. */
    record Malformed(String message) implements DecodingError {}
}
