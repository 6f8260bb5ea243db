package io.davit.test;

import java.time.Duration;
import java.util.Optional;

/** Decides how long one wait of a test lasts. */
interface WaitLimit {

    /** Called repeatedly while the wait is unsatisfied. Once it has timed out, returns the duration to report. */
    Optional<Duration> timedOutAfter(Duration elapsed);

    static WaitLimit of(Duration timeout) {
        return elapsed -> elapsed.compareTo(timeout) > 0 ? Optional.of(timeout) : Optional.empty();
    }
}
