package io.davit.test.lifecycle;

import io.davit.test.fault.ExplorationBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one seed after another for some time. System properties select other seeds and another time. */
public final class Exploration {

    public static final String ALL_SEEDS = "1-";

    private static final Logger LOG = LoggerFactory.getLogger(Exploration.class);
    private static final String PREFIX = "davit.lifecycles.";

    private static final Pattern SEEDS_PATTERN = Pattern.compile("\\d+(-\\d*)?(,\\d+(-\\d*)?)*");

    /** What is explored. */
    @FunctionalInterface
    public interface Subject {

        /**
         * Runs the lifecycle of a seed, and returns the report of its failure.
         *
         * @param shrinking starts the time in which a failure may be shrunk
         */
        Optional<String> run(long seed, Supplier<ExplorationBudget> shrinking);
    }

    private Exploration() {}

    /** Returns whether a system property selects other seeds or another time. */
    public static boolean isCustomized() {
        return System.getProperty(PREFIX + "seeds") != null || System.getProperty(PREFIX + "time") != null;
    }

    /**
     * Runs at least one seed.
     *
     * @param defaultSeeds those after which it ends early, unless a property sets the time
     * @throws AssertionError with the reports of the failures
     */
    public static void run(Duration time, String defaultSeeds, Subject subject) {

        Optional<Duration> givenTime = ExplorationBudget.fromProperty(PREFIX + "time");
        Duration shrinkTime =
                ExplorationBudget.fromProperty(PREFIX + "shrink-time").orElse(Duration.ofMinutes(2));
        PrimitiveIterator.OfLong seeds = parse(
                        System.getProperty(PREFIX + "seeds", givenTime.isPresent() ? ALL_SEEDS : defaultSeeds))
                .iterator();
        int maxFailures = Integer.getInteger(PREFIX + "max-failures", 1);

        ExplorationBudget budget = new ExplorationBudget(givenTime.orElse(time));
        List<String> failures = new ArrayList<>();
        long count = 0;
        do {
            budget.reportProgress("%d lifecycles, %d failed".formatted(count, failures.size()));
            long seed = seeds.nextLong();
            count++;
            subject.run(seed, () -> new ExplorationBudget(shrinkTime))
                    .map(report -> "%s\nTo run only this lifecycle: -D%sseeds=%d".formatted(report, PREFIX, seed))
                    .ifPresent(report -> {
                        LOG.error("Lifecycle {} has failed. {}", seed, report);
                        failures.add(report);
                    });
        } while (seeds.hasNext() && failures.size() < maxFailures && !budget.isSpent());
        budget.report("%d lifecycles, %d failed".formatted(count, failures.size()));
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("\n\n", failures));
        }
    }

    /** @param ranges such as {@code 7,20-29,1000-} */
    public static LongStream parse(String ranges) {
        if (!SEEDS_PATTERN.matcher(ranges).matches()) {
            throw new IllegalArgumentException(
                    "%sseeds is '%s': expected seeds and ranges, such as 7,20-29,1000-".formatted(PREFIX, ranges));
        }
        LongStream seeds = LongStream.empty();
        for (String range : ranges.split(",", -1)) {
            String[] ends = range.split("-", -1);
            String last = ends[ends.length - 1];
            long first = Long.parseLong(ends[0]);
            seeds = LongStream.concat(
                    seeds,
                    LongStream.rangeClosed(
                            first, last.isEmpty() ? Integer.MAX_VALUE : Math.max(first, Long.parseLong(last))));
        }
        return seeds;
    }
}
