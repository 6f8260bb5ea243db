package io.davit.backup.restore;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.repository.index.Entry;
import io.davit.repository.restic.StoredVolume;
import io.davit.repository.run.RunReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads entries of a run as model classes. */
public final class RunContents {

    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private RunContents() {}

    /** Returns the volumes and dumps that a restore without a selector or named objects asks for. */
    public static List<DataPath> requestedData(RunReader run, Restore.Spec request) {
        RestoreFilter filter = RestoreFilter.of(request);
        return DataPath.listAll(run).stream()
                .filter(path -> filter.includes(path, Set.of()))
                .toList();
    }

    /** Returns the objects that a restore without a selector asks for. */
    public static List<ObjectPath> requestedObjects(RunReader run, Restore.Spec request) {
        RestoreFilter filter = RestoreFilter.of(request);
        try (var entries = run.entries()) {
            return entries.flatMap(entry -> ObjectPath.parse(entry.path()).stream())
                    .filter(filter::includes)
                    .toList();
        }
    }

    /** Returns whether a restore without a selector or named objects asks for this data, even if the run lacks it. */
    public static boolean isRequested(DataPath data, Restore.Spec request) {
        return RestoreFilter.of(request).includes(data, Set.of());
    }

    /** Visits the matching objects, one at a time. */
    public static void forEachObject(
            RunReader run, Predicate<ObjectPath> filter, BiConsumer<ObjectPath, JsonNode> visitor) {
        try (var entries = run.entries()) {
            entries.forEach(entry -> ObjectPath.parse(entry.path())
                    .filter(filter)
                    .ifPresent(path -> visitor.accept(path, ObjectJson.read(entry.path(), run.read(entry)))));
        }
    }

    /** Returns the images of the data movers and of the pods that run commands. */
    public static List<String> helperImages(RunReader run) {
        try (var entries = run.entries()) {
            return entries.filter(
                            entry -> DataPath.parseDescriptorPath(entry.path()).isPresent())
                    .flatMap(entry -> ObjectJson.read(entry.path(), run.read(entry)).findValues("image").stream())
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::asText)
                    .toList();
        }
    }

    static Set<DataPath> volumesWithSnapshot(RunReader run) {
        try (var entries = run.entries()) {
            return entries.flatMap(entry -> DataPath.parseDescriptorPath(entry.path())
                            .filter(_ -> ObjectJson.read(entry.path(), run.read(entry))
                                    .has("snapshot"))
                            .stream())
                    .collect(Collectors.toSet());
        }
    }

    /** Returns whether a restore would create the object at all, unlike a finished Job or a mirror pod. */
    public static boolean isRestorable(ObjectPath path, JsonNode object) {
        return ClusterOwnedObjects.skipReason(path, object).isEmpty()
                && FinishedObjects.skipReason(path.resource(), object).isEmpty();
    }

    /** Returns the dumps, sorted, with their commands. */
    public static Map<DataPath, Backup.Command> dumps(RunReader run) {
        Map<DataPath, Backup.Command> dumps = new LinkedHashMap<>();
        try (var entries = run.entries()) {
            entries.forEach(entry -> DataPath.parseDescriptorPath(entry.path())
                    .filter(path -> !path.isVolume())
                    .ifPresent(path -> dumps.put(path, read(run, entry, Backup.Command.class))));
        }
        return dumps;
    }

    /** Returns the objects of a kind in one namespace. Each is read when the stream reaches it. */
    public static <T extends HasMetadata> Stream<T> objects(RunReader run, Class<T> kind, String namespace) {
        String resource = HasMetadata.getFullResourceName(kind);
        try (var entries = run.entries()) {
            return entries
                    .filter(entry -> ObjectPath.parse(entry.path())
                            .filter(path -> path.resource().equals(resource) && namespace.equals(path.namespace()))
                            .isPresent())
                    .toList()
                    .stream()
                    .map(entry -> read(run, entry, kind));
        }
    }

    /** Returns the size of a volume's files; empty if the run has only a CSI snapshot of it, or nothing. */
    public static Optional<Long> fileBytes(RunReader run, DataPath volume) {
        try (var entries = run.entries()) {
            return volume.findStoredVolume(run.run())
                    .map(StoredVolume::bytes)
                    .or(() -> entries.filter(entry -> entry.path().equals(volume.dataPath()))
                            .map(Entry::size)
                            .findFirst());
        }
    }

    private static <T> T read(RunReader run, Entry entry, Class<T> type) {
        return MAPPER.convertValue(ObjectJson.read(entry.path(), run.read(entry)), type);
    }
}
