package io.davit.builtin.storage;

import io.davit.builtin.rules.Defaulting;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a PersistentVolume's spec. */
final class PersistentVolumeDefaults {

    private PersistentVolumeDefaults() {}

    static void apply(ObjectNode spec) {
        Defaulting.defaultStringIfEmpty(spec, "persistentVolumeReclaimPolicy", "Retain");
        Defaulting.defaultStringIfAbsent(spec, "volumeMode", "Filesystem");
        setSourceDefaults(spec);
    }

    /** Sets the defaults of the volume source. A VolumeAttachment's inline spec gets these, but no reclaim policy. */
    static void setSourceDefaults(ObjectNode spec) {
        ifPresent(Defaulting.objectOrNull(spec, "hostPath"), path -> {
            if (!path.hasNonNull("type")) {
                path.put("type", "");
            }
        });
        ifPresent(
                Defaulting.objectOrNull(spec, "iscsi"),
                iscsi -> Defaulting.defaultStringIfEmpty(iscsi, "iscsiInterface", "default"));
        ifPresent(Defaulting.objectOrNull(spec, "rbd"), rbd -> {
            Defaulting.defaultStringIfEmpty(rbd, "pool", "rbd");
            Defaulting.defaultStringIfEmpty(rbd, "user", "admin");
            Defaulting.defaultStringIfEmpty(rbd, "keyring", "/etc/ceph/keyring");
        });
        ifPresent(Defaulting.objectOrNull(spec, "scaleIO"), scaleIo -> {
            Defaulting.defaultStringIfEmpty(scaleIo, "storageMode", "ThinProvisioned");
            Defaulting.defaultStringIfEmpty(scaleIo, "fsType", "xfs");
        });
        ifPresent(Defaulting.objectOrNull(spec, "azureDisk"), disk -> {
            Defaulting.defaultStringIfAbsent(disk, "cachingMode", "ReadWrite");
            Defaulting.defaultStringIfAbsent(disk, "fsType", "ext4");
            Defaulting.defaultBoolean(disk, "readOnly", false);
            Defaulting.defaultStringIfAbsent(disk, "kind", "Shared");
        });
    }

    private static void ifPresent(@Nullable ObjectNode source, Consumer<ObjectNode> defaults) {
        if (source != null) {
            defaults.accept(source);
        }
    }
}
