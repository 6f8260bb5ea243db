package io.davit.builtin.storage;

import io.davit.builtin.rules.Defaulting;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a PersistentVolume's spec. */
final class PersistentVolumeDefaults {

    private PersistentVolumeDefaults() {}

    static void apply(ObjectNode spec) {
        Defaulting.text(spec, "persistentVolumeReclaimPolicy", "Retain");
        Defaulting.pointer(spec, "volumeMode", "Filesystem");
        source(spec);
    }

    /** Sets the defaults of the volume source. A VolumeAttachment's inline spec gets these, but no reclaim policy. */
    static void source(ObjectNode spec) {
        with(Defaulting.objectOrNull(spec, "hostPath"), path -> {
            if (!path.hasNonNull("type")) {
                path.put("type", "");
            }
        });
        with(Defaulting.objectOrNull(spec, "iscsi"), iscsi -> Defaulting.text(iscsi, "iscsiInterface", "default"));
        with(Defaulting.objectOrNull(spec, "rbd"), rbd -> {
            Defaulting.text(rbd, "pool", "rbd");
            Defaulting.text(rbd, "user", "admin");
            Defaulting.text(rbd, "keyring", "/etc/ceph/keyring");
        });
        with(Defaulting.objectOrNull(spec, "scaleIO"), scaleIo -> {
            Defaulting.text(scaleIo, "storageMode", "ThinProvisioned");
            Defaulting.text(scaleIo, "fsType", "xfs");
        });
        with(Defaulting.objectOrNull(spec, "azureDisk"), disk -> {
            Defaulting.pointer(disk, "cachingMode", "ReadWrite");
            Defaulting.pointer(disk, "fsType", "ext4");
            Defaulting.flag(disk, "readOnly", false);
            Defaulting.pointer(disk, "kind", "Shared");
        });
    }

    private static void with(@Nullable ObjectNode source, Consumer<ObjectNode> defaults) {
        if (source != null) {
            defaults.accept(source);
        }
    }
}
