package io.davit.controllers.workloads.statefulsets;

import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The stable identity of a StatefulSet's pod: its ordinal, name and PVCs. */
final class PodIdentity {

    static final String REVISION_LABEL = ControllerHistory.REVISION_HASH_LABEL;
    private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";
    private static final String POD_INDEX_LABEL = "apps.kubernetes.io/pod-index";

    private PodIdentity() {}

    /** Returns the ordinal at the end of the pod's name; -1 if the pod does not belong to the StatefulSet. */
    static int ordinal(StatefulSet set, Pod pod) {
        String name = pod.getMetadata().getName();
        String prefix = set.getMetadata().getName() + "-";
        String number = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
        return number.matches("0|[1-9][0-9]{0,8}") ? Integer.parseInt(number) : -1;
    }

    static Pod buildPod(StatefulSet set, PodTemplateSpec template, int ordinal, String revision) {
        String name = set.getMetadata().getName() + "-" + ordinal;
        Pod pod = PodControl.podFromTemplate(set, template);
        return new PodBuilder(pod)
                .editMetadata()
                .withName(name)
                .addToLabels(identityLabels(set, ordinal))
                .addToLabels(REVISION_LABEL, revision)
                .endMetadata()
                .editSpec()
                .withHostname(name)
                .withSubdomain(set.getSpec().getServiceName())
                .withVolumes(buildVolumes(set, pod, ordinal))
                .endSpec()
                .build();
    }

    /** The labels by which a Service selects one pod. */
    static Map<String, String> identityLabels(StatefulSet set, int ordinal) {
        return Map.of(
                POD_NAME_LABEL,
                set.getMetadata().getName() + "-" + ordinal,
                POD_INDEX_LABEL,
                Integer.toString(ordinal));
    }

    private static List<Volume> buildVolumes(StatefulSet set, Pod pod, int ordinal) {
        List<PersistentVolumeClaim> templates = set.getSpec().getVolumeClaimTemplates();
        Set<String> claimed = templates.stream()
                .map(template -> template.getMetadata().getName())
                .collect(Collectors.toSet());
        List<Volume> volumes = new ArrayList<>();
        templates.forEach(template -> volumes.add(new VolumeBuilder()
                .withName(template.getMetadata().getName())
                .withNewPersistentVolumeClaim()
                .withClaimName(pvcName(set, template, ordinal))
                .endPersistentVolumeClaim()
                .build()));
        pod.getSpec().getVolumes().stream()
                .filter(volume -> !claimed.contains(volume.getName()))
                .forEach(volumes::add);
        return volumes;
    }

    private static String pvcName(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
        return template.getMetadata().getName() + "-" + set.getMetadata().getName() + "-" + ordinal;
    }

    static List<PersistentVolumeClaim> buildPvcs(StatefulSet set, int ordinal) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .map(template -> new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(set.getMetadata().getNamespace())
                        .withName(pvcName(set, template, ordinal))
                        .withAnnotations(template.getMetadata().getAnnotations())
                        .withLabels(template.getMetadata().getLabels())
                        .addToLabels(set.getSpec().getSelector().getMatchLabels())
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .build())
                .toList();
    }
}
