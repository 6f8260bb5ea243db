package io.davit.etcd.change;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** When an etcd cluster was in a restorable state. */
public sealed interface StateTime {

    /** The cluster was in the state at this time, within the {@linkplain Timeline#RESOLUTION resolution}. */
    record Proven(Instant time) implements StateTime {}

    /** The cluster had reached the state by this time, and may have left it earlier. */
    record NoLaterThan(Instant time) implements StateTime {}

    /** The first releases recorded no times. */
    record Unknown() implements StateTime {}

    /** Returns a phrase such as {@code 2026-03-01T12:00:00Z or earlier}. */
    default String describe() {
        return switch (this) {
            case Proven(Instant time) -> time.truncatedTo(ChronoUnit.MILLIS).toString();
            case NoLaterThan(Instant time) -> time.truncatedTo(ChronoUnit.MILLIS) + " or earlier";
            case Unknown _ -> "a time that was not recorded";
        };
    }
}
