package io.davit.backup.migration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.Restore;
import io.davit.crds.backup.RestorePatch;
import io.davit.locations.BackupException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies the mappings and patches of a Restore, and records which of them match an object. Thread-safe.
 *
 * <p>They are applied whenever an object is read from the run, so that every step of a restore sees the same object.
 * Otherwise a resumed restore would take its own objects for conflicts. A patch cannot change an object's identity, so
 * the admission policy's checks of the target namespaces still hold.
 */
public final class Migration {

    private final StorageClassMapping storageClassMapping;
    private final ImageRegistryMapping registryMapping;
    private final List<ObjectPatch> patches = new ArrayList<>();

    /**
     * Whether the Restore lists its namespaces. The admission policy has then checked only permissions within them,
     * which do not allow changing a Namespace, such as its Pod Security labels.
     */
    private final boolean namespaceScoped;

    /**
     * A migrated object.
     *
     * @param patched whether a patch changed it
     */
    public record Result(ObjectNode object, boolean patched, List<String> warnings) {}

    /** @throws BackupException if a mapping or a patch is malformed */
    public Migration(Restore.Spec spec) {
        storageClassMapping = new StorageClassMapping(Objects.requireNonNullElse(spec.storageClassMapping(), Map.of()));
        registryMapping = new ImageRegistryMapping(Objects.requireNonNullElse(spec.imageRegistryMapping(), Map.of()));
        for (RestorePatch patch : Objects.requireNonNullElse(spec.patches(), List.<RestorePatch>of())) {
            patches.add(new ObjectPatch("patches[%d]".formatted(patches.size()), patch));
        }
        namespaceScoped = spec.namespaces() != null && !spec.namespaces().isEmpty();
    }

    static BackupException invalidSpecException(String field, String problem) {
        return new BackupException("InvalidSpec", field + ": " + problem);
    }

    /**
     * Migrates an object without modifying the argument.
     *
     * @param path the object's path in the backup
     * @throws BackupException if a patch selects the object but does not apply to it
     */
    public Result apply(ObjectPath path, ObjectNode original) {
        if ((storageClassMapping.isEmpty() && registryMapping.isEmpty() && patches.isEmpty())
                || (namespaceScoped && path.namespace() == null)) {
            return new Result(original, false, List.of());
        }
        ObjectNode mapped = original.deepCopy();
        storageClassMapping.apply(path.resource(), mapped);
        registryMapping.apply(mapped);
        ObjectNode object = mapped;
        List<String> warnings = new ArrayList<>();
        for (ObjectPatch patch : patches) {
            Optional<ObjectNode> patched =
                    patch.selects(path, original) ? patch.apply(path, object, warnings::add) : Optional.empty();
            object = patched.orElse(object);
        }
        return new Result(object, !object.equals(mapped), warnings);
    }

    /** Maps the image of a pod that the restore itself starts. */
    public String mapImage(String image) {
        return registryMapping.mapImage(image);
    }

    /** Returns a message for each StorageClass of the mapping that has not matched any object so far. */
    public Map<String, String> unmatchedStorageClasses() {
        return new TreeMap<>(storageClassMapping.mismatches());
    }

    /** Returns a message for each registry of the mapping that has not matched any image so far. */
    public Map<String, String> unmatchedRegistries() {
        return new TreeMap<>(registryMapping.mismatches());
    }

    /** Returns a warning for each mapping and patch that has not matched any object so far. */
    public List<String> unmatchedRuleWarnings(String storageClassSetting, String registrySetting) {
        List<String> warnings = new ArrayList<>();
        unmatchedStorageClasses().values().forEach(each -> warnings.add(storageClassSetting + ": " + each));
        unmatchedRegistries().values().forEach(each -> warnings.add(registrySetting + ": " + each));
        patches.stream()
                .filter(patch -> !patch.hasMatched())
                .forEach(patch ->
                        warnings.add(patch + " matches nothing" + (namespaceScoped ? " within the namespaces" : "")));
        return warnings;
    }
}
