package io.davit.operator.runtime.reconcile.rollout;

import java.util.Locale;

/** What is recorded of the content that a method has returned for an object. */
sealed interface Fingerprint {

    /** Returns the stored form. */
    String text();

    record Hash(String text) implements Fingerprint {}

    /** The reason why there is no hash. */
    enum Marker implements Fingerprint {
        UNKNOWN,
        /** The method has returned the live object, which is never applied. */
        UNCHANGED,
        /** The object is a Secret whose data may be random. */
        GENERATED,
        UNDESIRED;

        @Override
        public String text() {
            return this == UNKNOWN ? "" : name().toLowerCase(Locale.ROOT);
        }
    }
}
