package io.davit.cri;

import io.davit.kubelet.access.PodContainers;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the fields of a pod that the kubelet implements and this node ignores. */
final class UnsupportedFeatures {

    private UnsupportedFeatures() {}

    /** Returns the message for a warning Event, if the pod has any such field. */
    static Optional<String> buildWarning(Pod pod) {
        PodSpec spec = pod.getSpec();
        Set<String> fields = new TreeSet<>();
        if (!spec.getResourceClaims().isEmpty()) {
            fields.add("resourceClaims");
        }
        if (spec.getHostnameOverride() != null) {
            fields.add("hostnameOverride");
        }
        if (spec.getResources() != null
                && PodContainers.initAndAppContainers(pod).count() > 1) {
            fields.add("pod-level resources (the limits apply to each container)");
        }
        Stream.of("kubernetes.io/ingress-bandwidth", "kubernetes.io/egress-bandwidth")
                .filter(pod.getMetadata().getAnnotations()::containsKey)
                .forEach(fields::add);
        spec.getInitContainers().forEach(container -> collectUnsupportedFields(container, "Always", fields));
        spec.getContainers().forEach(container -> collectUnsupportedFields(container, spec.getRestartPolicy(), fields));
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of("The built-in node ignores " + String.join(", ", fields)
                        + ". Run the pod on a node with Kubernetes' kubelet.");
    }

    private static void collectUnsupportedFields(Container container, String supportedPolicy, Set<String> fields) {
        if (container.getRestartPolicy() != null
                && !container.getRestartPolicy().equals(supportedPolicy)) {
            fields.add("a container's restartPolicy");
        }
        if (!container.getRestartPolicyRules().isEmpty()) {
            fields.add("restartPolicyRules");
        }
        if (container.getLifecycle() != null && container.getLifecycle().getStopSignal() != null) {
            fields.add("lifecycle.stopSignal");
        }
        if (container.getEnv().stream()
                .anyMatch(each ->
                        each.getValueFrom() != null && each.getValueFrom().getFileKeyRef() != null)) {
            fields.add("env.valueFrom.fileKeyRef");
        }
    }
}
