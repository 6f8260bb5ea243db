package io.davit.backup.content;

import io.davit.locations.health.SourceChanges;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Notices that a PVC was replaced or has collapsed in size. Its new backups are intact, so they would otherwise silently
 * expire those that have its data.
 */
public final class VolumeChanges {

    private static final String CLAIMS_FIELD = "claims";
    private static final String UID_FIELD = "uid";
    private static final String BYTES_FIELD = "bytes";
    private static final String WARNING_FIELD = "warning";
    private static final String PREVIOUS_RUN_FIELD = "previousRun";

    /** @param volume {@code NAMESPACE/PVC} */
    public record Change(String volume, String run, String previousRun, String warning) {}

    private VolumeChanges() {}

    /** Records the identity and the size of a PVC in the metadata of a new run. */
    public static void describe(ObjectNode metadata, DataPath volume, String uid, OptionalLong bytes) {
        ObjectNode claim = metadata.withObjectProperty(CLAIMS_FIELD)
                .putObject(volume.qualifiedName())
                .put(UID_FIELD, uid);
        bytes.ifPresent(size -> claim.put(BYTES_FIELD, size));
    }

    /** Compares each PVC of a new run with its last intact backup, and records the changes. */
    public static void detect(ObjectNode metadata, List<Run> newestFirst, Instant now) {
        VolumeCoverage.intactBackups(newestFirst).forEach((volume, runs) -> {
            if (metadata.path(CLAIMS_FIELD).path(volume.qualifiedName()) instanceof ObjectNode claim) {
                String previous = runs.getFirst().id().name();
                compare(volume, runs.getFirst(), claim).ifPresent(change -> {
                    String warning = "PVC %s %s. Run %s has its earlier data, and is kept at least until %s"
                            .formatted(
                                    volume.qualifiedName(),
                                    change,
                                    previous,
                                    now.plus(SourceChanges.NOTICE).truncatedTo(ChronoUnit.MINUTES));
                    claim.put(WARNING_FIELD, warning).put(PREVIOUS_RUN_FIELD, previous);
                    RunWarnings.addToMetadata(metadata, warning);
                });
            }
        });
    }

    private static Optional<String> compare(DataPath volume, Run previous, JsonNode claim) {
        JsonNode before = previous.metadata().path(CLAIMS_FIELD).path(volume.qualifiedName());
        if (before.has(UID_FIELD) && !before.path(UID_FIELD).equals(claim.path(UID_FIELD))) {
            return Optional.of("was replaced");
        }
        long from = before.path(BYTES_FIELD)
                .asLong(volume.findStoredVolume(previous)
                        .map(StoredVolume::bytes)
                        .orElse(0L));
        return SourceChanges.describeCollapse(from, claim.path(BYTES_FIELD).asLong(from));
    }

    /** Returns the changes of the last week. */
    public static List<Change> recent(List<Run> runs, Instant now) {
        return runs.stream()
                .filter(run -> run.completed().plus(SourceChanges.NOTICE).isAfter(now))
                .flatMap(run -> run.metadata().path(CLAIMS_FIELD).properties().stream()
                        .filter(claim -> claim.getValue().has(WARNING_FIELD))
                        .map(claim -> new Change(
                                claim.getKey(),
                                run.id().name(),
                                claim.getValue().path(PREVIOUS_RUN_FIELD).asString(),
                                claim.getValue().path(WARNING_FIELD).asString())))
                .toList();
    }
}
