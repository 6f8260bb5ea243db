package io.davit.operator.runtime.reconcile.placement;

import java.util.Comparator;

/**
 * A fencing token for one installation in one target.
 *
 * @param term raised by the administrator, to let a copy of the installation replace the original
 * @param count raised with each heartbeat
 */
record Heartbeat(long term, long count) {

    static final Heartbeat NONE = new Heartbeat(0, 0);

    private static final Comparator<Heartbeat> ORDER =
            Comparator.comparingLong(Heartbeat::term).thenComparingLong(Heartbeat::count);

    /** @throws NumberFormatException if the text is not the result of {@link #format} */
    static Heartbeat parse(String text) {
        int separator = text.indexOf('/');
        return new Heartbeat(
                Long.parseLong(text.substring(0, Math.max(separator, 0))),
                Long.parseLong(text.substring(separator + 1)));
    }

    String format() {
        return term + "/" + count;
    }

    boolean isAfter(Heartbeat other) {
        return ORDER.compare(this, other) > 0;
    }

    Heartbeat next() {
        return new Heartbeat(term, count + 1);
    }
}
