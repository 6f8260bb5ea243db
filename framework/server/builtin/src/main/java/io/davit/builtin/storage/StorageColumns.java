package io.davit.builtin.storage;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Table columns for PersistentVolumes, PVCs and the {@code storage.k8s.io} kinds. */
final class StorageColumns {

    private StorageColumns() {}

    static TablePrinter forPersistentVolumes() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Capacity",
                        "The capacity of the volume.",
                        v -> Cells.stringOr("0", v, "spec", "capacity", "storage"))
                .textColumn(
                        "Access Modes",
                        "The access modes of the volume.",
                        v -> formatAccessModes(Cells.nodeAt(v, "spec", "accessModes")))
                .textColumn(
                        "Reclaim Policy",
                        "What happens to the volume when its claim is deleted.",
                        v -> Cells.stringAt(v, "spec", "persistentVolumeReclaimPolicy"))
                .textColumn("Status", "The phase of the volume.", StorageColumns::formatPhase)
                .textColumn("Claim", "The claim to which the volume is bound.", StorageColumns::formatClaimRef)
                .textColumn("StorageClass", "The name of the StorageClass.", StorageColumns::storageClassName)
                .textColumn(
                        "VolumeAttributesClass",
                        "The name of the VolumeAttributesClass.",
                        v -> Cells.stringOr(Cells.UNSET, v, "spec", "volumeAttributesClassName"))
                .textColumn(
                        "Reason", "The reason for a failure of the volume.", v -> Cells.stringAt(v, "status", "reason"))
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "VolumeMode",
                        "The volume mode: Filesystem or Block.",
                        v -> Cells.stringOr(Cells.UNSET, v, "spec", "volumeMode"))
                .build();
    }

    static TablePrinter forPersistentVolumeClaims() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Status", "The phase of the claim.", StorageColumns::formatPhase)
                .textColumn(
                        "Volume",
                        "The volume to which the claim is bound.",
                        c -> Cells.stringAt(c, "spec", "volumeName"))
                .textColumn(
                        "Capacity",
                        "The capacity of the bound volume.",
                        c -> isBound(c) ? Cells.stringOr("0", c, "status", "capacity", "storage") : "")
                .textColumn(
                        "Access Modes",
                        "The access modes of the bound volume.",
                        c -> isBound(c) ? formatAccessModes(Cells.nodeAt(c, "status", "accessModes")) : "")
                .textColumn("StorageClass", "The name of the requested StorageClass.", StorageColumns::storageClassName)
                .textColumn(
                        "VolumeAttributesClass",
                        "The name of the requested VolumeAttributesClass.",
                        c -> Cells.stringOr(Cells.UNSET, c, "spec", "volumeAttributesClassName"))
                .ageColumn()
                .beginWideColumns()
                .textColumn(
                        "VolumeMode",
                        "The requested volume mode: Filesystem or Block.",
                        c -> Cells.stringOr(Cells.UNSET, c, "spec", "volumeMode"))
                .build();
    }

    private static boolean isBound(ObjectNode pvc) {
        return !Cells.stringAt(pvc, "spec", "volumeName").isEmpty();
    }

    private static String formatPhase(ObjectNode object) {
        return Cells.isTerminating(object) ? "Terminating" : Cells.stringAt(object, "status", "phase");
    }

    private static String formatClaimRef(ObjectNode volume) {
        JsonNode claim = Cells.nodeAt(volume, "spec", "claimRef");
        return claim.isObject() ? Cells.stringAt(claim, "namespace") + "/" + Cells.stringAt(claim, "name") : "";
    }

    /** Returns the storage class name. The beta annotation takes precedence over the field. */
    private static String storageClassName(ObjectNode object) {
        String[] annotation = {"metadata", "annotations", "volume.beta.kubernetes.io/storage-class"};
        return Cells.hasField(object, annotation)
                ? Cells.stringAt(object, annotation)
                : Cells.stringAt(object, "spec", "storageClassName");
    }

    private static String formatAccessModes(JsonNode modes) {
        List<String> names = Cells.toStrings(modes);
        List<String> abbreviations = new ArrayList<>();
        Map<String, String> words = Map.of(
                "ReadWriteOnce", "RWO", "ReadOnlyMany", "ROX", "ReadWriteMany", "RWX", "ReadWriteOncePod", "RWOP");
        for (String mode : List.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod")) {
            if (names.contains(mode)) {
                abbreviations.add(words.getOrDefault(mode, mode));
            }
        }
        return String.join(",", abbreviations);
    }

    static TablePrinter forStorageClasses() {
        return TablePrinterBuilder.withNameColumn(c -> nameWithDefaultMarker(
                        c,
                        "storageclass.kubernetes.io/is-default-class",
                        "storageclass.beta.kubernetes.io/is-default-class"))
                .textColumn(
                        "Provisioner",
                        "The provisioner that creates the volumes.",
                        c -> Cells.stringAt(c, "provisioner"))
                .textColumn(
                        "ReclaimPolicy",
                        "What happens to a volume when its claim is deleted.",
                        c -> Cells.stringOr("Delete", c, "reclaimPolicy"))
                .textColumn(
                        "VolumeBindingMode",
                        "When volumes are provisioned and bound.",
                        c -> Cells.stringOr("Immediate", c, "volumeBindingMode"))
                .column(
                        "AllowVolumeExpansion",
                        "string",
                        "",
                        "Whether volumes can be expanded.",
                        (c, now) -> BooleanNode.valueOf(Cells.booleanAt(c, "allowVolumeExpansion")))
                .ageColumn()
                .build();
    }

    static TablePrinter forAttributesClasses() {
        return TablePrinterBuilder.withNameColumn(
                        c -> nameWithDefaultMarker(c, "volumeattributesclass.alpha.kubernetes.io/is-default-class"))
                .textColumn("DriverName", "The name of the CSI driver.", c -> Cells.stringAt(c, "driverName"))
                .ageColumn()
                .build();
    }

    /** Returns the name, with a marker if the class is the default. */
    private static String nameWithDefaultMarker(ObjectNode object, String... annotations) {
        boolean isDefault = false;
        for (String each : annotations) {
            isDefault = isDefault
                    || Cells.stringAt(object, "metadata", "annotations", each).equals("true");
        }
        return Cells.name(object) + (isDefault ? " (default)" : "");
    }

    static TablePrinter forVolumeAttachments() {
        return TablePrinterBuilder.withNameColumn()
                .column(
                        "Attacher",
                        "string",
                        "name",
                        "The driver that attaches the volume.",
                        (a, now) -> StringNode.valueOf(Cells.stringAt(a, "spec", "attacher")))
                .textColumn(
                        "PV",
                        "The name of the PersistentVolume.",
                        a -> Cells.stringAt(a, "spec", "source", "persistentVolumeName"))
                .textColumn(
                        "Node", "The node to which the volume is attached.", a -> Cells.stringAt(a, "spec", "nodeName"))
                .booleanColumn(
                        "Attached", "Whether the volume is attached.", a -> Cells.booleanAt(a, "status", "attached"))
                .ageColumn()
                .build();
    }

    static TablePrinter forCsiDrivers() {
        return TablePrinterBuilder.withNameColumn()
                .booleanColumn(
                        "AttachRequired",
                        "Whether volumes have to be attached.",
                        d -> Cells.nodeAt(d, "spec", "attachRequired").asBoolean(true))
                .booleanColumn(
                        "PodInfoOnMount",
                        "Whether the driver receives pod information on mount.",
                        d -> Cells.booleanAt(d, "spec", "podInfoOnMount"))
                .booleanColumn(
                        "StorageCapacity",
                        "Whether the scheduler considers the driver's storage capacity.",
                        d -> Cells.booleanAt(d, "spec", "storageCapacity"))
                .textColumn(
                        "TokenRequests",
                        "The audiences of the service account tokens that the driver receives.",
                        StorageColumns::formatAudiences)
                .booleanColumn(
                        "RequiresRepublish",
                        "Whether volumes are republished periodically.",
                        d -> Cells.booleanAt(d, "spec", "requiresRepublish"))
                .textColumn("Modes", "The supported volume lifecycle modes.", StorageColumns::formatLifecycleModes)
                .ageColumn()
                .build();
    }

    private static String formatAudiences(ObjectNode driver) {
        JsonNode requests = Cells.nodeAt(driver, "spec", "tokenRequests");
        return requests.isArray() ? Cells.join(requests, "audience") : Cells.UNSET;
    }

    private static String formatLifecycleModes(ObjectNode driver) {
        String modes = Cells.join(Cells.nodeAt(driver, "spec", "volumeLifecycleModes"));
        return modes.isEmpty() ? Cells.NONE : modes;
    }

    static TablePrinter forCsiNodes() {
        return TablePrinterBuilder.withNameColumn()
                .integerColumn(
                        "Drivers",
                        "The number of CSI drivers on the node.",
                        n -> Cells.nodeAt(n, "spec", "drivers").size())
                .ageColumn()
                .build();
    }
}
