package io.davit.kinds.codec;

/** What keeps a value from being read as what its field holds. */
public sealed interface Unreadable {

    /** In the words of Go's JSON, which clients know. */
    String text();

    /**
     * It is of another type.
     *
     * @param found what is there, such as {@code string} or {@code number 1.5}
     * @param place the field, such as {@code Deployment.spec.replicas}; empty for a value in no field
     * @param type what should be there, such as {@code int32}
     */
    record WrongType(String found, String place, String type) implements Unreadable {

        /** Whether it is a number with a fraction or an exponent where a whole one should be. */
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

    /** Its form is not that of a time, a quantity and the like. */
    record Malformed(String text) implements Unreadable {}
}
