package io.davit.admin.snapshot;

import io.davit.builtin.BuiltInKinds;
import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupResource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The objects in a snapshot at a revision. */
public final class StoredObjects {

    private static final GroupResource CRD_RESOURCE =
            new GroupResource("apiextensions.k8s.io", "customresourcedefinitions");

    private final Path path;
    private final List<ResourceDefinition> builtInResources;
    private final SortedMap<ObjectName, StoredValue> valuesByName = new TreeMap<>();
    private final List<StoredValue> nonObjectValues = new ArrayList<>();

    private StoredObjects(Path path, List<ResourceDefinition> builtInResources) {
        this.path = path;
        this.builtInResources = builtInResources;
    }

    public static StoredObjects loadAll(Snapshot snapshot, Path path, long revision) {
        return load(snapshot, path, key -> true, revision);
    }

    /** Loads only the CRDs and the objects with the given name, across all namespaces and resources. */
    public static StoredObjects loadByName(Snapshot snapshot, Path path, String name, long revision) {
        return load(
                snapshot,
                path,
                key -> key.endsWith("/" + name)
                        || KeyLayout.isWellKnownKey(key)
                        || key.contains("/" + CRD_RESOURCE.resource() + "/"),
                revision);
    }

    private static StoredObjects load(Snapshot snapshot, Path path, Predicate<String> keyFilter, long revision) {
        StoredObjects objects = new StoredObjects(path, BuiltInKinds.load().resources());
        List<StoredValue> values = snapshot.listValues(keyFilter, revision);
        KeyLayout layout =
                KeyLayout.detect(values.stream().map(StoredValue::key).toList(), objects.builtInResources);
        for (StoredValue value : values) {
            Optional<ObjectName> name = layout.parseObjectName(value.key());
            if (name.isPresent()) {
                objects.valuesByName.put(name.get(), value);
            } else {
                objects.nonObjectValues.add(value);
            }
        }
        return objects;
    }

    public SortedMap<ObjectName, StoredValue> valuesByName() {
        return valuesByName;
    }

    /** Returns the values that are not objects, such as IP allocation ranges. */
    public List<StoredValue> nonObjectValues() {
        return nonObjectValues;
    }

    /**
     * Resolves a resource name as kubectl does.
     *
     * @throws SnapshotException if there is no such resource
     */
    public GroupResource resolveResource(String requested) {
        return storageResource(resolveDefinition(requested));
    }

    /**
     * Resolves command-line arguments to an object name.
     *
     * @param namespace ignored for cluster-scoped resources
     * @throws SnapshotException if there is no such resource
     */
    public ObjectName resolveName(String resource, String namespace, String name) {
        ResourceDefinition definition = resolveDefinition(resource);
        return new ObjectName(storageResource(definition), definition.namespaced() ? namespace : "", name);
    }

    /**
     * Reads and decodes an object.
     *
     * @throws SnapshotException if the object is missing or cannot be decoded
     */
    public ObjectNode read(ObjectName name) {
        StoredValue value = valuesByName.get(name);
        if (value == null) {
            throw new SnapshotException(name + " is not in " + path + otherNamespacesHint(name));
        }
        return StorageDecoder.decode(name, value);
    }

    private String otherNamespacesHint(ObjectName name) {
        String namespaces = valuesByName.keySet().stream()
                .filter(other ->
                        other.resource().equals(name.resource()) && other.name().equals(name.name()))
                .map(ObjectName::namespace)
                .limit(5)
                .collect(Collectors.joining(", "));
        return namespaces.isEmpty() ? "" : "; an object with that name exists in namespace " + namespaces;
    }

    private ResourceDefinition resolveDefinition(String requested) {
        return ResourceLookup.find(requested, builtInResources)
                .or(() -> ResourceLookup.find(requested, customResources()))
                .orElseThrow(() -> new SnapshotException(path + " has no resource type \"" + requested + "\""));
    }

    /**
     * Returns the resource under which objects are stored. Some, such as Events, are served in two groups but stored
     * once.
     */
    private GroupResource storageResource(ResourceDefinition definition) {
        return builtInResources.stream()
                .filter(each -> !definition.isCustomResource() && each.plural().equals(definition.plural()))
                .findFirst()
                .orElse(definition)
                .groupResource();
    }

    private List<ResourceDefinition> customResources() {
        List<ResourceDefinition> custom = new ArrayList<>();
        valuesByName.forEach((name, value) -> {
            if (name.resource().equals(CRD_RESOURCE)) {
                custom.addAll(ResourceLookup.definitionsFromCrd(StorageDecoder.decode(name, value)));
            }
        });
        return custom;
    }
}
