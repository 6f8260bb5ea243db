package io.davit.cri.pods;

import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.fields.SupportedFields;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides which pods and containers the node refuses to start, because it would not apply one of their fields. It adds
 * the rules that depend on several fields or on the runtime to {@link SupportedFields}.
 *
 * <p>What has been started once is never refused, so that an upgrade stops no pod.
 */
public final class UnsupportedFeatures {

    /** The reason of the Events. */
    public static final String REASON = "UnsupportedFeature";

    private UnsupportedFeatures() {}

    /**
     * Returns why the pod must not start. An ephemeral container is no such reason, because it cannot be removed.
     *
     * @param supportsStrictGroups whether the runtime applies {@code supplementalGroupsPolicy}
     */
    static Optional<String> findRefusal(Pod pod, BooleanSupplier supportsStrictGroups) {
        if (PodContainers.hasStarted(pod)) {
            return Optional.empty();
        }
        PodSpec spec = pod.getSpec().getEphemeralContainers().isEmpty()
                ? pod.getSpec()
                : new PodSpecBuilder(pod.getSpec())
                        .withEphemeralContainers(List.of())
                        .build();
        List<String> fields = new ArrayList<>(SupportedFields.findUnsupported("spec", spec));
        fields.addAll(findRestartPolicies("spec.initContainers", spec.getInitContainers(), "Always"));
        fields.addAll(findRestartPolicies("spec.containers", spec.getContainers(), spec.getRestartPolicy()));
        // There is no cgroup for the pod, so each container would get the whole limit.
        if (spec.getResources() != null
                && !spec.getResources().getLimits().isEmpty()
                && runsContainersConcurrently(spec)) {
            fields.add("spec.resources.limits with several containers");
        }
        if (spec.getSecurityContext() != null
                && "Strict".equals(spec.getSecurityContext().getSupplementalGroupsPolicy())
                && !supportsStrictGroups.getAsBoolean()) {
            fields.add("spec.securityContext.supplementalGroupsPolicy=Strict with this container runtime");
        }
        return describe(fields);
    }

    /** Returns why a container must not start in a pod that has been accepted. */
    static Optional<String> findRefusal(Pod pod, Container container) {
        if (PodContainers.hasStarted(pod, container.getName())) {
            return Optional.empty();
        }
        KubernetesResource declared = pod.getSpec().getEphemeralContainers().stream()
                .filter(each -> each.getName().equals(container.getName()))
                .map(KubernetesResource.class::cast)
                .findFirst()
                .orElse(container);
        return describe(SupportedFields.findUnsupported("", declared));
    }

    /** Returns a warning about annotations that only a CNI plugin applies, and that a kubelet never refuses. */
    public static Optional<String> findIgnoredAnnotations(Pod pod) {
        return Stream.of("kubernetes.io/ingress-bandwidth", "kubernetes.io/egress-bandwidth")
                .filter(pod.getMetadata().getAnnotations()::containsKey)
                .reduce((first, second) -> first + ", " + second)
                .map(names -> "The network of the built-in node ignores " + names + ".");
    }

    private static boolean runsContainersConcurrently(PodSpec spec) {
        return spec.getContainers().size() > 1
                || spec.getInitContainers().stream().anyMatch(each -> "Always".equals(each.getRestartPolicy()));
    }

    private static List<String> findRestartPolicies(String path, List<Container> containers, String supported) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < containers.size(); i++) {
            String policy = containers.get(i).getRestartPolicy();
            if (policy != null && !policy.equals(supported)) {
                fields.add("%s[%d].restartPolicy=%s".formatted(path, i, policy));
            }
        }
        return fields;
    }

    private static Optional<String> describe(List<String> fields) {
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of("The built-in node does not support " + String.join(", ", fields)
                        + ". Remove that, or use a node with Kubernetes' kubelet.");
    }
}
