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
            Defaulting.object(volume, "emptyDir");
        }
        for (String type : List.of("secret", "configMap", "downwardAPI", "projected")) {
            with(volume, type, source -> Defaulting.number(source, "defaultMode", DEFAULT_MODE));
        }
        with(volume, "downwardAPI", VolumeDefaults::files);
        with(
                volume,
                "projected",
                source -> Defaulting.objects(source, "sources").forEach(VolumeDefaults::projection));
        with(volume, "hostPath", source -> {
            if (!source.path("type").isString()) {
                source.put("type", "");
            }
        });
        with(volume, "iscsi", source -> Defaulting.text(source, "iscsiInterface", "default"));
        with(volume, "rbd", source -> {
            Defaulting.text(source, "pool", "rbd");
            Defaulting.text(source, "user", "admin");
            Defaulting.text(source, "keyring", "/etc/ceph/keyring");
        });
        with(volume, "azureDisk", source -> {
            Defaulting.pointer(source, "cachingMode", "ReadWrite");
            Defaulting.pointer(source, "kind", "Shared");
            Defaulting.pointer(source, "fsType", "ext4");
            Defaulting.flag(source, "readOnly", false);
        });
        with(volume, "scaleIO", source -> {
            Defaulting.text(source, "storageMode", "ThinProvisioned");
            Defaulting.text(source, "fsType", "xfs");
        });
        with(
                volume,
                "image",
                source -> Defaulting.text(
                        source,
                        "pullPolicy",
                        PullPolicyDefault.pullPolicy(source.path("reference").asString(""))));
        with(volume, "ephemeral", source -> with(source, "volumeClaimTemplate", template -> claim(template)));
    }

    /** Defaults the {@code volumeMode} of a PVC template to {@code Filesystem}. */
    static void claim(ObjectNode template) {
        Defaulting.pointer(Defaulting.object(template, "spec"), "volumeMode", "Filesystem");
    }

    private static void projection(ObjectNode source) {
        with(source, "serviceAccountToken", token -> Defaulting.number(token, "expirationSeconds", TOKEN_SECONDS));
        with(source, "downwardAPI", VolumeDefaults::files);
        with(source, "podCertificate", certificate -> Defaulting.number(certificate, "maxExpirationSeconds", 86400));
    }

    private static void files(ObjectNode source) {
        for (ObjectNode file : Defaulting.objects(source, "items")) {
            PodSpecDefaults.defaultFieldRef(Defaulting.objectOrNull(file, "fieldRef"));
            PodSpecDefaults.defaultDivisor(Defaulting.objectOrNull(file, "resourceFieldRef"));
        }
    }

    private static void with(ObjectNode owner, String field, Consumer<ObjectNode> then) {
        ObjectNode existing = Defaulting.objectOrNull(owner, field);
        if (existing != null) {
            then.accept(existing);
        }
    }
}
