package io.davit.kinds.codec;

/** The reason why a value cannot be decoded into its field's type. */
public sealed interface DecodingError {

    /** Returns the message of Go's {@code encoding/json}. */
    String text();

    /**
     * The value has the wrong JSON type.
     *
     * @param found the actual value, such as {@code string} or {@code number 1.5}
     * @param place the field, such as {@code Deployment.spec.replicas}; empty if the value is not in a field
     * @param type the expected type, such as {@code int32}
     */
    record WrongType(String found, String place, String type) implements DecodingError {

        /** Returns whether a number has a fraction or exponent where an integer is expected. */
        public boolean isFraction() {
            return found.startsWith("number ")
                    && found.chars().anyMatch(c -> c == '.' || c == 'e' || c == 'E')
                    && type.contains("int");
        }

        @Override
        public String text() {
            return place.isEmpty()
                    ? textWithoutPlace()
                    : "json: cannot unmarshal " + found + " into Go struct field " + place + " of type " + type;
        }

        public String textWithoutPlace() {
            return "json: cannot unmarshal " + found + " into Go value of type " + type;
        }
    }

    /** The value has an invalid format for its type, such as a time or quantity. */
    record Malformed(String text) implements DecodingError {}
}
