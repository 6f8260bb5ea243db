package io.davit.rbac;

/** The answer to whether somebody may do something. */
public sealed interface Decision {

    /** Why, for people; empty when there is nothing to say. */
    String reason();

    default boolean allowed() {
        return this instanceof Allow;
    }

    /** @param by what allows it; its text is made when somebody asks for it */
    record Allow(Object by) implements Decision {

        @Override
        public String reason() {
            return by.toString();
        }
    }

    /** @param failure what went wrong meanwhile: without it the answer might be another; empty when nothing did */
    record Deny(String reason, String failure) implements Decision {

        public Deny(String reason) {
            this(reason, "");
        }
    }
}
