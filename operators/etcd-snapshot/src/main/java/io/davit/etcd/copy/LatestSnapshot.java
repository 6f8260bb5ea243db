package io.davit.etcd.copy;

import io.davit.model.json.Json;
import io.davit.repository.Journal;
import io.davit.repository.Repository;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The last snapshot of a series, recorded apart from it, so that a restore notices when the snapshot itself is gone. */
record LatestSnapshot(String name, Instant started, String history, long revision) {

    static LatestSnapshot of(Run run) {
        SnapshotFacts facts = SnapshotFacts.of(run);
        return new LatestSnapshot(run.id().name(), run.started(), facts.history(), facts.revision());
    }

    /** Replaces the record of the series, and returns the run. */
    static Run record(Repository repository, Run run) {
        LatestSnapshot latest = of(run);
        Journal journal = journal(repository, run.id().series());
        NavigableSet<Long> before = journal.numbers();
        journal.add(
                before.isEmpty() ? 0 : before.last() + 1,
                Json.bytes(Json.object()
                        .put("name", latest.name)
                        .put("started", latest.started.toString())
                        .put("history", latest.history)
                        .put("revision", latest.revision)));
        journal.delete(before);
        return run;
    }

    /** Empty if an earlier release wrote the series, or the record is damaged. */
    static Optional<LatestSnapshot> read(Repository repository, String series) {
        Journal journal = journal(repository, series);
        return journal.read(journal.numbers().descendingSet())
                .flatMap(Optional::stream)
                .findFirst()
                .map(bytes -> {
                    JsonNode json = Json.parse(bytes);
                    return new LatestSnapshot(
                            json.path("name").asString(),
                            Instant.parse(json.path("started").asString()),
                            json.path("history").asString(),
                            json.path("revision").asLong());
                });
    }

    /** No history has a colon in its name. */
    private static Journal journal(Repository repository, String series) {
        return repository.journal(series + "/:latest");
    }
}
