package io.davit.test.fault;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.convert.DurationStyle;

/** The real time that an exploration may take, from the creation of this object. It also logs the progress. */
public final class ExplorationBudget {

    private static final Logger LOG = LoggerFactory.getLogger(ExplorationBudget.class);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    private final @Nullable Duration limit;
    private final long startNanos = System.nanoTime();
    private Duration lastReport = Duration.ZERO;

    /** @param limit null for none */
    public ExplorationBudget(@Nullable Duration limit) {
        this.limit = limit;
    }

    /** Returns the time in a system property, such as {@code 90s} or {@code 1h}. */
    public static Optional<Duration> fromProperty(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(value -> parse(name, value));
    }

    /** @param setting where the value comes from, for the error message */
    public static Duration parse(String setting, String value) {
        try {
            return DurationStyle.SIMPLE.parse(value.strip(), ChronoUnit.SECONDS);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s is '%s': expected a duration such as 30s or 2m".formatted(setting, value), e);
        }
    }

    public boolean isSpent() {
        return limit != null && elapsed().compareTo(limit) >= 0;
    }

    /** Logs a line, unless the last one is recent. */
    public void reportProgress(String progress) {
        if (elapsed().minus(lastReport).compareTo(PROGRESS_INTERVAL) >= 0) {
            report(progress);
        }
    }

    public void report(String progress) {
        lastReport = elapsed();
        LOG.info(
                "Explored for {}{} s: {}",
                lastReport.toSeconds(),
                limit == null ? "" : " of " + limit.toSeconds(),
                progress);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
