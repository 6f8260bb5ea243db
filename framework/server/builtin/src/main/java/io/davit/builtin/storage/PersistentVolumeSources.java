package io.davit.builtin.storage;

import io.davit.builtin.pods.VolumeSourceRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.List;

/** Validates the volume source of a PersistentVolume. */
final class PersistentVolumeSources {

    /** The source types in Kubernetes' validation order, which determines which of two sources is reported. */
    private static final List<String> SOURCE_TYPES = List.of(
            "hostPath",
            "gcePersistentDisk",
            "awsElasticBlockStore",
            "glusterfs",
            "flocker",
            "nfs",
            "rbd",
            "quobyte",
            "cephfs",
            "iscsi",
            "cinder",
            "fc",
            "flexVolume",
            "azureFile",
            "vsphereVolume",
            "photonPersistentDisk",
            "portworxVolume",
            "azureDisk",
            "scaleIO",
            "local",
            "storageos",
            "csi");

    private PersistentVolumeSources() {}

    /** Whether two specs have the same volume source. An empty map or list equals none. */
    static boolean haveSameSource(Field spec, Field other) {
        return SOURCE_TYPES.stream().allMatch(type -> spec.get(type).semanticallyEquals(other.get(type)));
    }

    static void validateSource(Field spec, FieldValidator fieldValidator) {
        boolean found = false;
        for (String type : SOURCE_TYPES) {
            Field source = spec.get(type);
            if (source.isAbsent()) {
                continue;
            }
            if (found) {
                fieldValidator.forbidden(source, "may not specify more than 1 volume type");
                continue;
            }
            found = true;
            switch (type) {
                case "local" -> validateLocal(source, spec.get("nodeAffinity"), fieldValidator);
                case "csi" -> validateCsi(source, fieldValidator);
                default -> VolumeSourceRules.forPersistentVolume(fieldValidator).validateSource(type, source);
            }
        }
        if (!found) {
            fieldValidator.required(spec, "must specify a volume type");
        }
    }

    private static void validateLocal(Field source, Field nodeAffinity, FieldValidator fieldValidator) {
        if (fieldValidator.requireNonEmpty(source.get("path"))) {
            StorageRules.validateNoBacksteps(source.get("path"), fieldValidator);
        }
        if (nodeAffinity.isAbsent()) {
            fieldValidator.required(nodeAffinity, "Local volume requires node affinity");
        }
    }

    private static void validateCsi(Field source, FieldValidator fieldValidator) {
        StorageRules.validateDriverName(source.get("driver"), fieldValidator);
        fieldValidator.requireNonEmpty(source.get("volumeHandle"));
        for (String secret : List.of(
                "controllerPublishSecretRef",
                "controllerExpandSecretRef",
                "nodePublishSecretRef",
                "nodeExpandSecretRef")) {
            if (source.get(secret).isPresent()) {
                fieldValidator.validateRequiredString(source.get(secret, "name"), Names::dns1123Subdomain);
                fieldValidator.validateRequiredString(source.get(secret, "namespace"), Names::dns1123Label);
            }
        }
    }
}
