package io.davit.etcd.repository;

import io.davit.etcd.change.RevisionSample;
import io.davit.etcd.member.KeyValueHash;
import io.davit.model.json.Json;
import io.davit.repository.run.Run;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The metadata stored with a snapshot.
 *
 * @param objectUid the UID of the EtcdSnapshot
 * @param endpoint the endpoint of the source member
 * @param version the etcd version
 * @param clusterId the etcd cluster ID
 * @param historyId the name of the change log that follows the snapshot; a restored etcd starts a new history
 * @param reportedHash the hash that etcd reported at the snapshot's revision
 * @param dataBytes the size of the current data; empty if it was not recorded
 * @param sample when the store was at the snapshot's revision; empty if an earlier release took the snapshot
 */
public record SnapshotMetadata(
        String objectUid,
        String endpoint,
        String version,
        long clusterId,
        String historyId,
        KeyValueHash reportedHash,
        OptionalLong dataBytes,
        Optional<RevisionSample> sample) {

    private static final String METADATA_KEY = "etcd";

    /** Replaces the etcd version in snapshots of the embedded store. */
    private static final String EMBEDDED_STORE_VERSION = "davit";

    /** Returns the metadata for a snapshot of an {@linkplain EmbeddedStoreSource embedded store}. */
    static SnapshotMetadata forEmbeddedStore(
            String objectUid, String history, KeyValueHash reportedHash, long dataBytes, RevisionSample sample) {
        return new SnapshotMetadata(
                objectUid,
                "",
                EMBEDDED_STORE_VERSION,
                0,
                history,
                reportedHash,
                OptionalLong.of(dataBytes),
                Optional.of(sample));
    }

    /** Returns whether the snapshot is of an {@linkplain EmbeddedStoreSource embedded store} rather than of etcd. */
    public boolean isFromEmbeddedStore() {
        return version.equals(EMBEDDED_STORE_VERSION);
    }

    /** Returns a warning if no test shows that this etcd starts from the data directory that a restore writes. */
    public Optional<String> unsupportedVersion() {
        return isFromEmbeddedStore() || version.matches("3\\.[4-6]\\..*")
                ? Optional.empty()
                : Optional.of("restoring etcd %s is unsupported: only 3.4 to 3.6 are supported".formatted(version));
    }

    public long revision() {
        return reportedHash.revision();
    }

    ObjectNode toJson() {
        ObjectNode metadata = Json.object();
        metadata.putObject(METADATA_KEY)
                .put("about", objectUid)
                .put("endpoint", endpoint)
                .put("version", version)
                .put("cluster", clusterId)
                .put("history", historyId)
                .put("revision", reportedHash.revision())
                .put("compactedRevision", reportedHash.compactedRevision())
                .put("hash", reportedHash.hash());
        dataBytes.ifPresent(bytes -> metadata.withObjectProperty(METADATA_KEY).put("dataBytes", bytes));
        sample.ifPresent(times -> metadata.withObjectProperty(METADATA_KEY)
                .put("reachedBy", times.reachedBy().toString())
                .put("heldUntil", times.heldUntil().toString()));
        return metadata;
    }

    public static SnapshotMetadata of(Run run) {
        JsonNode metadata = run.metadata().path(METADATA_KEY);
        return new SnapshotMetadata(
                metadata.path("about").asString(""),
                metadata.path("endpoint").asString(""),
                metadata.path("version").asString(""),
                metadata.path("cluster").asLong(0),
                metadata.path("history").asString(""),
                new KeyValueHash(
                        metadata.path("revision").asLong(0),
                        metadata.path("compactedRevision").asLong(0),
                        metadata.path("hash").asInt(0)),
                metadata.path("dataBytes").longValueOpt(),
                metadata.path("reachedBy")
                        .stringValueOpt()
                        .map(reachedBy -> new RevisionSample(
                                metadata.path("revision").asLong(0),
                                Instant.parse(reachedBy),
                                Instant.parse(metadata.path("heldUntil").asString()))));
    }

    /** Returns the sample of a snapshot that was requested and received at these times. Users type the latter. */
    static RevisionSample sampleOf(long revision, Instant requested, Instant received) {
        return new RevisionSample(revision, received.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS), requested);
    }

    /** Returns the time of a snapshot, after which none of its changes was made. */
    public static Instant timeOf(Run run) {
        return of(run).sample().map(RevisionSample::reachedBy).orElse(run.started());
    }

    /** Returns whether a run is a snapshot. The other runs in a repository are backups of objects. */
    public static boolean isSnapshot(Run run) {
        return run.metadata().path(METADATA_KEY).isObject();
    }
}
