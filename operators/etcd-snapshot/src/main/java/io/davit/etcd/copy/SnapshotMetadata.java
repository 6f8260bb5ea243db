package io.davit.etcd.copy;

import io.davit.etcd.member.KeyValueHash;
import io.davit.model.json.Json;
import io.davit.repository.run.Run;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The metadata stored with a snapshot.
 *
 * @param objectUid the UID of the EtcdSnapshot
 * @param endpoint the endpoint of the source member
 * @param version the etcd version
 * @param cluster the etcd cluster ID
 * @param history the name of the change log that follows the snapshot; a restored etcd starts a new history
 * @param hashed the hash that etcd reported at the snapshot's revision
 */
public record SnapshotMetadata(
        String objectUid, String endpoint, String version, long cluster, String history, KeyValueHash hashed) {

    private static final String ETCD = "etcd";

    /** Replaces the etcd version in snapshots of the embedded store. */
    private static final String DAVIT = "davit";

    /** Returns the metadata for a snapshot of an {@linkplain EmbeddedStoreSource embedded store}. */
    static SnapshotMetadata ofStore(String objectUid, String history, KeyValueHash hashed) {
        return new SnapshotMetadata(objectUid, "", DAVIT, 0, history, hashed);
    }

    /** Returns whether the snapshot is of an {@linkplain EmbeddedStoreSource embedded store} rather than of etcd. */
    public boolean isOfStore() {
        return version.equals(DAVIT);
    }

    public long revision() {
        return hashed.revision();
    }

    ObjectNode toJson() {
        ObjectNode facts = Json.object();
        facts.putObject(ETCD)
                .put("about", objectUid)
                .put("endpoint", endpoint)
                .put("version", version)
                .put("cluster", cluster)
                .put("history", history)
                .put("revision", hashed.revision())
                .put("compactedRevision", hashed.compactedRevision())
                .put("hash", hashed.hash());
        return facts;
    }

    public static SnapshotMetadata of(Run run) {
        JsonNode facts = run.facts().path(ETCD);
        return new SnapshotMetadata(
                facts.path("about").asString(""),
                facts.path("endpoint").asString(""),
                facts.path("version").asString(""),
                facts.path("cluster").asLong(0),
                facts.path("history").asString(""),
                new KeyValueHash(
                        facts.path("revision").asLong(0),
                        facts.path("compactedRevision").asLong(0),
                        facts.path("hash").asInt(0)));
    }

    /** Returns whether a run is a snapshot. The other runs in a repository are backups of objects. */
    public static boolean isSnapshot(Run run) {
        return run.facts().path(ETCD).isObject();
    }
}
