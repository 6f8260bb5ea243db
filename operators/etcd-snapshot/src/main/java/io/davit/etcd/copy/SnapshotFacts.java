package io.davit.etcd.copy;

import io.davit.etcd.member.Hashed;
import io.davit.model.json.Json;
import io.davit.repository.run.Run;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What is kept beside a snapshot.
 *
 * @param objectUid of the EtcdSnapshot that the copy is of
 * @param endpoint of the member that it is from
 * @param version of etcd
 * @param cluster etcd's number for it
 * @param history the name of the changes that lead on from it. An etcd that was restored has another history than before
 * @param hashed what etcd itself had at the snapshot's revision
 */
public record SnapshotFacts(
        String objectUid, String endpoint, String version, long cluster, String history, Hashed hashed) {

    private static final String ETCD = "etcd";

    /** In the place of a version of etcd. */
    private static final String DAVIT = "davit";

    /** Of an API server's {@linkplain OwnStore own store}. */
    static SnapshotFacts ofStore(String objectUid, String history, Hashed hashed) {
        return new SnapshotFacts(objectUid, "", DAVIT, 0, history, hashed);
    }

    /** Whether it is the {@linkplain OwnStore own store} of an API server, and no etcd. */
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

    public static SnapshotFacts of(Run run) {
        JsonNode facts = run.facts().path(ETCD);
        return new SnapshotFacts(
                facts.path("about").asString(""),
                facts.path("endpoint").asString(""),
                facts.path("version").asString(""),
                facts.path("cluster").asLong(0),
                facts.path("history").asString(""),
                new Hashed(
                        facts.path("revision").asLong(0),
                        facts.path("compactedRevision").asLong(0),
                        facts.path("hash").asInt(0)));
    }

    /** Other runs in a repository are backups of objects. */
    public static boolean isSnapshot(Run run) {
        return run.facts().path(ETCD).isObject();
    }
}
