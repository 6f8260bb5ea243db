package io.davit.e2e.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.RunningCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random sequences of changes on Davit and on Kubernetes. {@code -Ddavit.seeds=1-500,742} chooses the seeds. */
@Tag("e2e")
class DifferentialIT {

    private static final int CONCURRENCY = Integer.getInteger("davit.concurrency", 24);

    /** One test, because most of its time goes to starting servers. */
    @Test
    void adoptsWorkloadsAndConvergesToSameStateAsKubernetes(@TempDir Path directory) throws Exception {
        ControlPlanes planes = new ControlPlanes(directory);
        ControllerHandover takeover = ControllerHandover.prepare(planes);
        try (RunningCommand _ = planes.startDavit()) {
            planes.startKubernetes();
            try (ApiServerClient davit = new ApiServerClient(planes.davitKubeconfig());
                    ApiServerClient kubernetes = new ApiServerClient(planes.kubernetesKubeconfig())) {
                takeover.verify(davit);
                ScenarioGenerator.nodes().forEach(kubernetes::createNode);
                try (Heartbeat first = new Heartbeat(davit);
                        Heartbeat second = new Heartbeat(kubernetes)) {
                    LongSupplier clock = () -> Math.min(first.lastConfirmedNanos(), second.lastConfirmedNanos());
                    assertThat(findDifferences(davit, kubernetes, clock).values())
                            .isEmpty();
                }
            }
        } finally {
            planes.stopKubernetes();
        }
    }

    /** Controllers race with each other, in Kubernetes too. A difference counts only if slower runs have it as well. */
    private static Map<Long, String> findDifferences(
            ApiServerClient davit, ApiServerClient kubernetes, LongSupplier clock) {
        List<Long> seeds = parseSeeds(System.getProperty("davit.seeds", "1-8"));
        Map<Long, String> differences = new TreeMap<>();
        for (Timing timing : Timing.values()) {
            differences.clear();
            Instant start = Instant.now();
            seeds.stream()
                    .gather(Gatherers.mapConcurrent(
                            CONCURRENCY, seed -> Map.entry(seed, compare(davit, kubernetes, clock, seed, timing))))
                    .forEach(result -> result.getValue().ifPresent(text -> differences.put(result.getKey(), text)));
            System.out.printf(
                    "%s: %d sequences in %d s, of which these differ: %s%n",
                    timing, seeds.size(), Duration.between(start, Instant.now()).toSeconds(), differences.keySet());
            if (timing == Timing.FAST) {
                differences.values().forEach(System.out::print);
            }
            seeds = List.copyOf(differences.keySet());
        }
        return differences;
    }

    enum Timing {
        FAST(50, 3),
        SLOW(700, 8);

        final Duration stablePeriod;
        final Duration timeout;

        Timing(int quietMillis, int timeoutSeconds) {
            stablePeriod = Duration.ofMillis(quietMillis);
            timeout = Duration.ofSeconds(timeoutSeconds);
        }
    }

    private static Optional<String> compare(
            ApiServerClient davit, ApiServerClient kubernetes, LongSupplier clock, long seed, Timing timing) {
        String name = "seed-" + seed + "-" + timing.ordinal();
        return new LockstepComparison(
                        davit.createNamespace(name),
                        kubernetes.createNamespace(name),
                        clock,
                        timing.stablePeriod,
                        timing.timeout)
                .run(ScenarioGenerator.generateSteps(seed))
                .map(difference -> "%nseed %d%n%s%n".formatted(seed, difference));
    }

    static List<Long> parseSeeds(String ranges) {
        return Arrays.stream(ranges.split(",", -1))
                .map(range -> range.split("-", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
                .boxed()
                .toList();
    }
}
