package io.davit.etcd.repository;

import io.davit.model.json.Json;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The last snapshot that a cluster took in a series. It is recorded separately, so that a restore notices if the snapshot is lost. */
record LatestSnapshot(String name, Instant started, String historyId, long revision, Optional<String> cluster) {

    static LatestSnapshot of(Run run) {
        SnapshotMetadata metadata = SnapshotMetadata.of(run);
        return new LatestSnapshot(
                run.id().name(), run.started(), metadata.historyId(), metadata.revision(), run.cluster());
    }

    /** Replaces the record of the run's cluster, and returns the run. */
    static Run save(Repository repository, Run run) {
        LatestSnapshot latest = of(run);
        Journal journal = journal(repository, run.id().series());
        NavigableSet<Long> before = journal.recordNumbers();
        byte[] bytes = Json.bytes(Json.object()
                .put("name", latest.name)
                .put("started", latest.started.toString())
                .put("history", latest.historyId)
                .put("revision", latest.revision)
                .put("cluster", latest.cluster.orElse(null)));
        long number = before.isEmpty() ? 0 : before.last() + 1;
        while (!journal.append(number, bytes)) {
            number++;
        }
        journal.delete(before.stream()
                .filter(each -> read(journal, each)
                        .map(old -> old.cluster.equals(latest.cluster))
                        .orElse(true))
                .toList());
        return run;
    }

    /** Deletes the record of this run, if there is one. */
    static void delete(Repository repository, Run run) {
        Journal journal = journal(repository, run.id().series());
        journal.delete(journal.recordNumbers().stream()
                .filter(each -> read(journal, each).equals(Optional.of(of(run))))
                .toList());
    }

    /** Returns the readable records, newest first. Earlier releases wrote none. */
    static List<LatestSnapshot> read(Repository repository, String series) {
        Journal journal = journal(repository, series);
        return journal.recordNumbers().descendingSet().stream()
                .flatMap(number -> read(journal, number).stream())
                .toList();
    }

    private static Optional<LatestSnapshot> read(Journal journal, long number) {
        return journal.read(List.of(number))
                .flatMap(Optional::stream)
                .findFirst()
                .map(bytes -> {
                    JsonNode json = Json.parse(bytes);
                    return new LatestSnapshot(
                            json.path("name").asString(),
                            Instant.parse(json.path("started").asString()),
                            json.path("history").asString(),
                            json.path("revision").asLong(),
                            json.path("cluster").stringValueOpt());
                });
    }

    /** The name cannot clash with a history's, which never contains a colon. */
    private static Journal journal(Repository repository, String series) {
        return repository.journal(series + "/:latest");
    }
}
