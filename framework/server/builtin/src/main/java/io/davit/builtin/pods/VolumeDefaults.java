package io.davit.builtin.pods;

import io.davit.builtin.rules.Defaulting;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Sets the defaults of a pod's volumes. */
final class VolumeDefaults {

    private static final int DEFAULT_MODE = 0644;
    private static final int TOKEN_SECONDS = 3600;

    private VolumeDefaults() {}

    static void apply(ObjectNode volume) {
        boolean hasSource = volume.properties().stream()
                .anyMatch(field ->
                        !field.getKey().equals("name") && !field.getValue().isNull());
        if (!hasSource) {
            Defaulting.ensureObject(volume, "emptyDir");
        }
        for (String type : List.of("secret", "configMap", "downwardAPI", "projected")) {
            ifPresent(volume, type, source -> Defaulting.defaultNumber(source, "defaultMode", DEFAULT_MODE));
        }
        ifPresent(volume, "downwardAPI", VolumeDefaults::defaultFiles);
        ifPresent(
                volume,
                "projected",
                source -> Defaulting.objects(source, "sources").forEach(VolumeDefaults::defaultProjection));
        ifPresent(volume, "hostPath", source -> {
            if (!source.path("type").isString()) {
                source.put("type", "");
            }
        });
        ifPresent(volume, "iscsi", source -> Defaulting.defaultString(source, "iscsiInterface", "default"));
        ifPresent(volume, "rbd", source -> {
            Defaulting.defaultString(source, "pool", "rbd");
            Defaulting.defaultString(source, "user", "admin");
            Defaulting.defaultString(source, "keyring", "/etc/ceph/keyring");
        });
        ifPresent(volume, "azureDisk", source -> {
            Defaulting.defaultStringPointer(source, "cachingMode", "ReadWrite");
            Defaulting.defaultStringPointer(source, "kind", "Shared");
            Defaulting.defaultStringPointer(source, "fsType", "ext4");
            Defaulting.defaultBoolean(source, "readOnly", false);
        });
        ifPresent(volume, "scaleIO", source -> {
            Defaulting.defaultString(source, "storageMode", "ThinProvisioned");
            Defaulting.defaultString(source, "fsType", "xfs");
        });
        ifPresent(
                volume,
                "image",
                source -> Defaulting.defaultString(
                        source,
                        "pullPolicy",
                        PullPolicyDefault.pullPolicy(source.path("reference").asString(""))));
        ifPresent(
                volume,
                "ephemeral",
                source -> ifPresent(source, "volumeClaimTemplate", template -> defaultClaimTemplate(template)));
    }

    /** Defaults the {@code volumeMode} of a PVC template to {@code Filesystem}. */
    static void defaultClaimTemplate(ObjectNode template) {
        Defaulting.defaultStringPointer(Defaulting.ensureObject(template, "spec"), "volumeMode", "Filesystem");
    }

    private static void defaultProjection(ObjectNode source) {
        ifPresent(
                source,
                "serviceAccountToken",
                token -> Defaulting.defaultNumber(token, "expirationSeconds", TOKEN_SECONDS));
        ifPresent(source, "downwardAPI", VolumeDefaults::defaultFiles);
        ifPresent(
                source,
                "podCertificate",
                certificate -> Defaulting.defaultNumber(certificate, "maxExpirationSeconds", 86400));
    }

    private static void defaultFiles(ObjectNode source) {
        for (ObjectNode file : Defaulting.objects(source, "items")) {
            PodSpecDefaults.defaultFieldRef(Defaulting.objectOrNull(file, "fieldRef"));
            PodSpecDefaults.defaultDivisor(Defaulting.objectOrNull(file, "resourceFieldRef"));
        }
    }

    private static void ifPresent(ObjectNode owner, String field, Consumer<ObjectNode> action) {
        ObjectNode existing = Defaulting.objectOrNull(owner, field);
        if (existing != null) {
            action.accept(existing);
        }
    }
}
