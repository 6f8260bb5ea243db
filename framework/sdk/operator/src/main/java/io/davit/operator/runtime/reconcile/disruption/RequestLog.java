package io.davit.operator.runtime.reconcile.disruption;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one request annotation that have been dealt with, so that a tool which applies them again repeats
 * nothing. A value is the name of a member, which may be followed by {@code @} and any text. All methods are pure.
 *
 * @param handled oldest first
 * @param standing the one of them that the annotation still had when this was stored
 */
record RequestLog(List<String> handled, @Nullable String standing) {
    static final RequestLog EMPTY = new RequestLog(List.of(), null);

    private static final int MAX_VALUES = 20;

    /** Who has set an annotation, according to its managed fields. */
    enum Source {
        /** A command that nothing repeats. The annotation is removed, so that the same command works again. */
        COMMAND,
        /** A manifest. The annotation stays, so that its removal from the manifest shows. */
        MANIFEST,
        /** The annotation is removed, and has no effect if it returns. */
        UNKNOWN
    }

    static String memberOf(String value) {
        return value.split("@", 2)[0];
    }

    boolean isHandled(String value) {
        return handled.contains(value);
    }

    /** Returns a value that makes a new request. */
    String nextValue(String member) {
        String value = member;
        for (int count = 2; isHandled(value); count++) {
            value = member + "@" + count;
        }
        return value;
    }

    /**
     * Returns the log for the annotation's current value. One that its writer has removed may be requested again. One
     * that was only overwritten may not, because the next sync or a reverted commit brings it back.
     */
    RequestLog observe(@Nullable String value) {
        return value == null
                ? new RequestLog(
                        handled.stream().filter(each -> !each.equals(standing)).toList(), null)
                : new RequestLog(handled, isHandled(value) ? value : null);
    }

    /** Returns the log after the operator has acted on a value, or has decided to ignore it. */
    RequestLog withHandled(String value, Source source) {
        if (source == Source.COMMAND) {
            return new RequestLog(handled, null);
        }
        List<String> values = new ArrayList<>(handled);
        values.add(value);
        return new RequestLog(
                values.stream().skip(Math.max(0, values.size() - MAX_VALUES)).toList(),
                source == Source.MANIFEST ? value : null);
    }
}
