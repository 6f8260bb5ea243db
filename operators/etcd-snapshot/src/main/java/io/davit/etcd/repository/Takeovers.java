package io.davit.etcd.repository;

import io.davit.model.json.Json;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which cluster has taken over the snapshots of which others. It is recorded in the repository, because a restore
 * cannot read the schedule's {@code spec.takeover}.
 */
public final class Takeovers {

    private record Takeover(String by, String from, Instant time) {}

    /** Has no cycles. */
    private final Map<String, String> successors;

    private Takeovers(Map<String, String> successors) {
        this.successors = successors;
    }

    /** Records a takeover, unless it is already recorded. */
    public static void record(Repository repository, String series, String by, List<String> from, Instant now) {
        Journal journal = journal(repository, series);
        NavigableSet<Long> numbers = journal.recordNumbers();
        List<Takeover> recorded = read(journal, numbers);
        long number = numbers.isEmpty() ? 0 : numbers.last() + 1;
        for (String earlier : from) {
            if (recorded.stream().noneMatch(each -> each.by.equals(by) && each.from.equals(earlier))) {
                ObjectNode json =
                        Json.object().put("by", by).put("from", earlier).put("time", now.toString());
                while (!journal.append(number, Json.bytes(json))) {
                    number++;
                }
            }
        }
    }

    /**
     * Returns the takeovers that are in effect. A cluster has no successor if it has taken a snapshot since the
     * takeover, or is the one that restores, because it is then still running.
     */
    static Takeovers read(Repository repository, String series, List<Run> runs, Optional<String> localCluster) {
        Journal journal = journal(repository, series);
        Map<String, String> successors = new HashMap<>();
        for (Takeover takeover : read(journal, journal.recordNumbers())) {
            Optional<String> from = Optional.of(takeover.from);
            boolean running = from.equals(localCluster)
                    || runs.stream()
                            .anyMatch(run ->
                                    run.cluster().equals(from) && run.started().isAfter(takeover.time));
            if (!running) {
                successors.put(takeover.from, takeover.by);
                successors.remove(takeover.by);
            }
        }
        Takeovers all = new Takeovers(Map.copyOf(successors));
        successors
                .keySet()
                .removeIf(cluster -> runs.stream()
                        .noneMatch(run ->
                                run.isVerified() && run.cluster().equals(all.lastSuccessor(Optional.of(cluster)))));
        return new Takeovers(successors);
    }

    private static List<Takeover> read(Journal journal, NavigableSet<Long> numbers) {
        return journal.read(numbers)
                .flatMap(Optional::stream)
                .map(bytes -> {
                    JsonNode json = Json.parse(bytes);
                    return new Takeover(
                            json.path("by").asString(),
                            json.path("from").asString(),
                            Instant.parse(json.path("time").asString()));
                })
                .toList();
    }

    /** Returns the cluster that the snapshots of a cluster belong to now. */
    Optional<String> lastSuccessor(Optional<String> cluster) {
        return cluster.map(successors::get)
                .flatMap(successor -> lastSuccessor(Optional.of(successor)))
                .or(() -> cluster);
    }

    boolean isTakenOver(Run run) {
        return !lastSuccessor(run.cluster()).equals(run.cluster());
    }

    /** The name cannot clash with a history's, which never contains a colon. */
    private static Journal journal(Repository repository, String series) {
        return repository.journal(series + "/:takeovers");
    }
}
