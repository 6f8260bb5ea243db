package io.davit.test;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.StoredResource;
import io.davit.registry.resource.VersionCodec;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Objects that are written directly into the API server's store, and taken out again. No request could create them,
 * because the server assigns UIDs, generations, timestamps and managed fields itself.
 */
final class StoreOverlay {

    private static final Logger LOG = LoggerFactory.getLogger(StoreOverlay.class);

    private final EmbeddedCluster cluster;
    private final Map<String, byte[]> valuesByKey = new LinkedHashMap<>();
    private final Set<String> namespaces = new LinkedHashSet<>();
    private Map<String, Entry> formerEntries = Map.of();

    /** Converts the objects without writing any. Those of kinds that the cluster lacks are omitted. */
    StoreOverlay(EmbeddedCluster cluster, List<ObjectNode> objects) {
        this.cluster = cluster;
        for (ObjectNode object : objects) {
            findKind(cluster, object)
                    .ifPresentOrElse(
                            kind -> valuesByKey.put(keyOf(kind, object), encode(kind, object)),
                            () -> LOG.warn(
                                    "{} is not loaded, because the cluster has no CRD for it", describe(object)));
        }
        objects.stream()
                .map(object -> object.at("/metadata/namespace").asString(""))
                .filter(namespace -> !namespace.isEmpty())
                .forEach(namespaces::add);
    }

    static Optional<ServedVersion> findKind(EmbeddedCluster cluster, ObjectNode object) {
        return cluster.catalog().all().stream()
                .filter(each -> each.definition()
                                .kind()
                                .apiVersion()
                                .equals(object.path("apiVersion").asString())
                        && each.definition()
                                .kind()
                                .kind()
                                .equals(object.path("kind").asString()))
                .findFirst();
    }

    static String describe(ObjectNode object) {
        return object.path("kind").asString() + " "
                + object.at("/metadata/name").asString("");
    }

    void write() {
        for (String namespace : namespaces) {
            ObjectNode active = newObject("Namespace", namespace);
            active.putObject("status").put("phase", "Active");
            addUnlessPresent(active);
            ObjectNode account = newObject("ServiceAccount", "default");
            account.withObjectProperty("metadata").put("namespace", namespace);
            addUnlessPresent(account);
        }
        formerEntries = coveredEntries();
        valuesByKey.forEach(this::put);
    }

    /** Restores the overwritten objects, and everything in the loaded namespaces. */
    void revert() {
        coveredEntries().forEach((key, entry) -> {
            if (!formerEntries.containsKey(key)) {
                if (key.startsWith("/registry/services/") && !valuesByKey.containsKey(key)) {
                    // Only the API frees addresses and ports.
                    String[] segments = key.split("/", -1);
                    cluster.client()
                            .services()
                            .inNamespace(segments[3])
                            .withName(segments[4])
                            .delete();
                }
                put(key, null);
            }
        });
        formerEntries.forEach((key, former) -> {
            if (cluster.store().get(key).map(Entry::modRevision).orElse(0L) != former.modRevision()) {
                put(key, former.value());
            }
        });
    }

    private Map<String, Entry> coveredEntries() {
        List<String> prefixes = cluster.catalog().all().stream()
                .map(ServedVersion::storage)
                .filter(StoredResource::namespaced)
                .flatMap(storage -> namespaces.stream().map(storage::keyPrefix))
                .distinct()
                .toList();
        return Stream.concat(
                        prefixes.stream()
                                .flatMap(prefix -> cluster.store().list(prefix, null, 0, 0).entries().stream()),
                        valuesByKey.keySet().stream().flatMap(key -> cluster.store().get(key).stream()))
                .collect(Collectors.toMap(Entry::key, entry -> entry, (first, same) -> first));
    }

    private void put(String key, byte @Nullable [] value) {
        Store store = cluster.store();
        store.compareAndSet(key, store.get(key).map(Entry::modRevision).orElse(0L), value);
    }

    private void addUnlessPresent(ObjectNode object) {
        ServedVersion kind = findKind(cluster, object).orElseThrow();
        if (cluster.store().get(keyOf(kind, object)).isEmpty()) {
            valuesByKey.putIfAbsent(keyOf(kind, object), encode(kind, object));
        }
    }

    private static ObjectNode newObject(String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata")
                .put("name", name)
                .put("uid", UUID.randomUUID().toString());
        return object;
    }

    private static String keyOf(ServedVersion kind, ObjectNode object) {
        return kind.storage()
                .key(
                        object.at("/metadata/namespace").asString(""),
                        object.at("/metadata/name").asString());
    }

    private static byte[] encode(ServedVersion kind, ObjectNode object) {
        ObjectNode served = object.deepCopy();
        served.withObjectProperty("metadata").remove("resourceVersion");
        VersionCodec codec = kind.codec();
        try {
            return Json.bytes(codec.workingToStored(
                    codec.servedToWorking(codec.decode(served).object())));
        } catch (ApiException e) {
            throw new IllegalArgumentException("cannot load %s: %s".formatted(describe(object), e.getMessage()), e);
        }
    }
}
