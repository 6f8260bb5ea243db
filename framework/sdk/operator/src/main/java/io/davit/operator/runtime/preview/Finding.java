package io.davit.operator.runtime.preview;

import java.util.List;
import java.util.Locale;

/**
 * An entry of an upgrade preview.
 *
 * @param subject an object, or the reason for an unknown result or an error
 * @param fields the changed fields
 */
public record Finding(Type type, String subject, List<String> fields) {

    /** What would happen. */
    public enum Type {
        CREATE,
        CHANGE,
        /** A change that rolls out new pods. */
        RESTART,
        /** The object is deleted and created again. */
        REPLACE,
        DELETE,
        UNKNOWN,
        ERROR;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Finding unknown(String reason) {
        return new Finding(Type.UNKNOWN, reason, List.of());
    }

    public static Finding error(String message) {
        return new Finding(Type.ERROR, message, List.of());
    }
}
