package io.davit.rbac;

/** An authorization decision. */
public sealed interface Decision {

    /** Returns the human-readable reason, which may be empty. */
    String reason();

    default boolean allowed() {
        return this instanceof Allow;
    }

    /**
     * @param by the grant that allows the action, whose string form is computed lazily
     */
    record Allow(Object by) implements Decision {

        @Override
        public String reason() {
            return by.toString();
        }
    }

    /**
     * @param failure an error that may have affected the decision, or empty
     */
    record Deny(String reason, String failure) implements Decision {

        public Deny(String reason) {
            this(reason, "");
        }
    }
}
