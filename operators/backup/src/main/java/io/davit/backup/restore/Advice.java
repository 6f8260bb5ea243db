package io.davit.backup.restore;

import io.davit.backup.content.DataPath;
import io.davit.crds.backup.Restore;
import java.util.stream.Stream;

/** Words a remedy with the fields or options that the user has at hand. It names no more than the data in question. */
public enum Advice {
    RESOURCE,
    RESTORE_COMMAND,
    RECOVER_COMMAND;

    private static final String ANNOTATION = "davit.io/advice";

    /** A field of a Restore, and the option for it in each command; empty if the command has none. */
    public enum Setting {
        NAMESPACES("namespaces", "--namespace", "--namespace"),
        NAMESPACE_MAPPING("namespaceMapping", "--map", ""),
        RESOURCES("resources", "--resources", ""),
        OBJECTS("objects", "--object", ""),
        EXCLUDED("excludedResources", "--exclude", "--exclude"),
        CONFLICT_POLICY("conflictPolicy", "--conflicts", ""),
        CONFLICT_POLICIES("conflictPolicies", "", ""),
        STATUS_OF("statusOf", "", "--status-of"),
        STORAGE_CLASS_MAPPING("storageClassMapping", "--map-storage-class", "--map-storage-class"),
        REGISTRY_MAPPING("imageRegistryMapping", "--map-registry", "--map-registry"),
        PATCHES("patches", "--patches", ""),
        REUSED_PVS("reusePersistentVolumes", "", "--reuse-pv"),
        COVERED_VOLUMES("stages.coveredVolumes", "--covered-volume", "--covered-volume"),
        DEFERRED_DATA("stages.deferredData", "", ""),
        PREREQUISITES("stages.prerequisites", "--prerequisite", "--prerequisite");

        private final String field;
        private final String restoreOption;
        private final String recoverOption;

        Setting(String field, String restoreOption, String recoverOption) {
            this.field = field;
            this.restoreOption = restoreOption;
            this.recoverOption = recoverOption;
        }
    }

    static Advice of(Restore restore) {
        String name = restore.getMetadata().getAnnotations().get(ANNOTATION);
        return Stream.of(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(RESOURCE);
    }

    /** Asks whoever carries out the Restore for this wording. */
    public void requestFor(Restore restore) {
        restore.setMetadata(restore.getMetadata()
                .edit()
                .addToAnnotations(ANNOTATION, name())
                .build());
    }

    public String nameOf(Setting setting) {
        String name = switch (this) {
            case RESOURCE -> setting.field;
            case RESTORE_COMMAND -> setting.restoreOption;
            case RECOVER_COMMAND -> setting.recoverOption;
        };
        return name.isEmpty() ? setting.field + " of a Restore resource" : name;
    }

    String toOverwrite(DataPath data) {
        String policy = "conflictPolicies: {%s: %s}".formatted(data, data.isVolume() ? "Recreate" : "Update");
        return switch (this) {
            case RESOURCE -> (data.isVolume() ? "stop its pods and set " : "set ") + policy;
            case RESTORE_COMMAND -> "use davit backup recover";
            case RECOVER_COMMAND -> "approve a plan that overwrites " + data;
        };
    }

    String toExclude(DataPath data) {
        return (this == RESOURCE ? "excludedResources: [%s]" : "--exclude %s").formatted(data);
    }
}
