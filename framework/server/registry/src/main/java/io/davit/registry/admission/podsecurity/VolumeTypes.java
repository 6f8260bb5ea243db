package io.davit.registry.admission.podsecurity;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Allows only volume types that cannot access the host or data outside the namespace. */
final class VolumeTypes {

    static final Check CHECK = Check.restricted("restrictedVolumes")
            .withOverriddenCheckId(HostPathVolumes.CHECK.id())
            .withRuleSince(0, VolumeTypes::check);

    private static final List<String> ALLOWED_TYPES = List.of(
            "configMap",
            "csi",
            "downwardAPI",
            "emptyDir",
            "ephemeral",
            "image",
            "persistentVolumeClaim",
            "projected",
            "secret");

    /** The known volume types, in the order that decides which one is reported. */
    private static final List<String> KNOWN_TYPES = List.of(
            "hostPath",
            "gcePersistentDisk",
            "awsElasticBlockStore",
            "gitRepo",
            "nfs",
            "iscsi",
            "glusterfs",
            "rbd",
            "flexVolume",
            "cinder",
            "cephfs",
            "flocker",
            "fc",
            "azureFile",
            "vsphereVolume",
            "quobyte",
            "azureDisk",
            "photonPersistentDisk",
            "portworxVolume",
            "scaleIO",
            "storageos");

    private VolumeTypes() {}

    private static @Nullable Violation check(EvaluatedPod pod) {
        List<JsonNode> bad = pod.spec()
                .path("volumes")
                .valueStream()
                .filter(volume -> ALLOWED_TYPES.stream().noneMatch(type -> EvaluatedPod.isSet(volume.path(type))))
                .toList();
        if (bad.isEmpty()) {
            return null;
        }
        SortedSet<String> types = new TreeSet<>();
        bad.forEach(volume -> types.add(typeOf(volume)));
        return new Violation(
                "restricted volume types",
                ViolationText.formatNames(
                                "volume", bad.stream().map(EvaluatedPod::nameOf).toList()) + " "
                        + ViolationText.pluralizeUseVerb(bad.size()) + " "
                        + ViolationText.formatNames("restricted volume type", types));
    }

    private static String typeOf(JsonNode volume) {
        return KNOWN_TYPES.stream()
                .filter(type -> EvaluatedPod.isSet(volume.path(type)))
                .findFirst()
                .orElse("unknown");
    }
}
