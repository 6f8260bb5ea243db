package io.davit.repository.gc;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The packs that a garbage collection found unreferenced.
 *
 * @param time when the collection ran, by its own clock
 * @param predecessors the earlier collections whose results existed before this one listed the writers
 * @param writers the writers that were in progress, each with its latest heartbeat
 * @param packs the unreferenced packs, which writers that start later do not reuse
 */
public record UnreferencedPacks(
        Instant time, Set<String> predecessors, Map<String, String> writers, Set<String> packs) {

    public static final String FOLDER = "condemned/";

    /**
     * The placeholder for a corrupt file, which could have listed any pack. Its time is in the future, so the next
     * collection deletes it.
     */
    private static final UnreferencedPacks UNKNOWN = new UnreferencedPacks(Instant.MAX, Set.of(), Map.of(), Set.of());

    ObjectNode toJson() {
        ObjectNode json = Json.object().put("time", time.toString());
        predecessors.forEach(json.putArray("after")::add);
        ObjectNode heartbeats = json.putObject("writers");
        writers.forEach(heartbeats::put);
        packs.forEach(json.putArray("packs")::add);
        return json;
    }

    /** Reads the results of all collections, by file name. */
    public static Map<String, UnreferencedPacks> readAll(BlobStore blobStore, EncryptedDocuments documents) {
        Map<String, UnreferencedPacks> all = new HashMap<>();
        for (BlobInfo file : blobStore.list(FOLDER)) {
            try {
                all.put(file.name(), fromJson(documents.read(file.name())));
            } catch (RepositoryException e) {
                switch (e.reason()) {
                    case Missing -> {}
                    case Damaged -> all.put(file.name(), UNKNOWN);
                    default -> throw e;
                }
            }
        }
        return all;
    }

    public boolean isUnknown() {
        return equals(UNKNOWN);
    }

    private static UnreferencedPacks fromJson(ObjectNode json) {
        Set<String> after = new HashSet<>();
        json.path("after").forEach(each -> after.add(each.asString()));
        Map<String, String> writers = new HashMap<>();
        json.path("writers")
                .properties()
                .forEach(each -> writers.put(each.getKey(), each.getValue().asString()));
        Set<String> packs = new HashSet<>();
        json.path("packs").forEach(each -> packs.add(each.asString()));
        return new UnreferencedPacks(Instant.parse(json.path("time").asString()), after, writers, packs);
    }
}
