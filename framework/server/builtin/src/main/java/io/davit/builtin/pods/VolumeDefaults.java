package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a pod's volumes. */
final class VolumeDefaults {

    private static final int DEFAULT_FILE_MODE = 0644;
    private static final int DEFAULT_TOKEN_EXPIRATION_SECONDS = 3600;

    private VolumeDefaults() {}

    static void apply(ObjectNode volume) {
        boolean hasSource = volume.properties().stream()
                .anyMatch(field ->
                        !field.getKey().equals("name") && !field.getValue().isNull());
        if (!hasSource) {
            Defaulting.ensureObject(volume, "emptyDir");
        }
        for (String type : List.of("secret", "configMap", "downwardAPI", "projected")) {
            ifPresent(volume, type, source -> Defaulting.defaultNumber(source, "defaultMode", DEFAULT_FILE_MODE));
        }
        ifPresent(volume, "downwardAPI", VolumeDefaults::setDownwardApiFileDefaults);
        ifPresent(
                volume,
                "projected",
                source -> Defaulting.objectsInList(source, "sources").forEach(VolumeDefaults::setProjectionDefaults));
        ifPresent(volume, "hostPath", source -> {
            if (!source.path("type").isString()) {
                source.put("type", "");
            }
        });
        ifPresent(volume, "iscsi", source -> Defaulting.defaultStringIfEmpty(source, "iscsiInterface", "default"));
        ifPresent(volume, "rbd", source -> {
            Defaulting.defaultStringIfEmpty(source, "pool", "rbd");
            Defaulting.defaultStringIfEmpty(source, "user", "admin");
            Defaulting.defaultStringIfEmpty(source, "keyring", "/etc/ceph/keyring");
        });
        ifPresent(volume, "azureDisk", source -> {
            Defaulting.defaultStringIfAbsent(source, "cachingMode", "ReadWrite");
            Defaulting.defaultStringIfAbsent(source, "kind", "Shared");
            Defaulting.defaultStringIfAbsent(source, "fsType", "ext4");
            Defaulting.defaultBoolean(source, "readOnly", false);
        });
        ifPresent(volume, "scaleIO", source -> {
            Defaulting.defaultStringIfEmpty(source, "storageMode", "ThinProvisioned");
            Defaulting.defaultStringIfEmpty(source, "fsType", "xfs");
        });
        ifPresent(
                volume,
                "image",
                source -> Defaulting.defaultStringIfEmpty(
                        source,
                        "pullPolicy",
                        PullPolicyDefault.forImage(source.path("reference").asString(""))));
        ifPresent(
                volume,
                "ephemeral",
                source -> ifPresent(source, "volumeClaimTemplate", template -> setPvcTemplateDefaults(template)));
    }

    /** Defaults the {@code volumeMode} of a PVC template to {@code Filesystem}. */
    static void setPvcTemplateDefaults(ObjectNode template) {
        Defaulting.defaultStringIfAbsent(Defaulting.ensureObject(template, "spec"), "volumeMode", "Filesystem");
    }

    private static void setProjectionDefaults(ObjectNode source) {
        ifPresent(
                source,
                "serviceAccountToken",
                token -> Defaulting.defaultNumber(token, "expirationSeconds", DEFAULT_TOKEN_EXPIRATION_SECONDS));
        ifPresent(source, "downwardAPI", VolumeDefaults::setDownwardApiFileDefaults);
        ifPresent(
                source,
                "podCertificate",
                certificate -> Defaulting.defaultNumber(certificate, "maxExpirationSeconds", 86400));
    }

    private static void setDownwardApiFileDefaults(ObjectNode source) {
        for (ObjectNode file : Defaulting.objectsInList(source, "items")) {
            PodSpecDefaults.setFieldRefDefaults(Defaulting.objectOrNull(file, "fieldRef"));
            PodSpecDefaults.setDefaultDivisor(Defaulting.objectOrNull(file, "resourceFieldRef"));
        }
    }

    private static void ifPresent(ObjectNode owner, String field, Consumer<ObjectNode> action) {
        ObjectNode existing = Defaulting.objectOrNull(owner, field);
        if (existing != null) {
            action.accept(existing);
        }
    }
}
