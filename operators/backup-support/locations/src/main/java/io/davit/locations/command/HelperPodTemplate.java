package io.davit.locations.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What an administrator adds to each helper pod. The names are those of the chart's values. */
public record HelperPodTemplate(
        @Nullable Map<String, String> podLabels,
        @Nullable Map<String, String> podAnnotations,
        @Nullable Map<String, String> nodeSelector,
        @Nullable List<Toleration> tolerations,
        @Nullable NodeAffinity nodeAffinity,
        @Nullable String priorityClassName) {

    static HelperPodTemplate parse(@Nullable String json) {
        if (json == null || json.isBlank()) {
            return new HelperPodTemplate(null, null, null, null, null, null);
        }
        try {
            return new ObjectMapper().readValue(json, HelperPodTemplate.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "the data mover's pod template must be JSON such as {\"podLabels\": {\"team\": \"ops\"}}: "
                            + e.getOriginalMessage(),
                    e);
        }
    }

    void applyTo(Pod pod) {
        pod.setMetadata(pod.getMetadata()
                .edit()
                .addToLabels(podLabels)
                .addToAnnotations(podAnnotations)
                .build());
        PodSpec spec = pod.getSpec();
        PodPlacement.addTolerations(spec, Objects.requireNonNullElse(tolerations, List.of()));
        if (priorityClassName != null && !priorityClassName.isEmpty()) {
            spec.setPriorityClassName(priorityClassName);
        }
        // A volume that is in use can be read only on its node, whose kubelet would reject a selector that excludes it.
        if (spec.getNodeName() == null) {
            PodPlacement.addNodeSelector(spec, Objects.requireNonNullElse(nodeSelector, Map.of()));
            PodPlacement.addNodeAffinity(spec, nodeAffinity);
        }
    }
}
