package io.davit.hpa;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;

/** The controller that manages the HorizontalPodAutoscalers of a cluster. */
public enum ActiveHpaController {
    OPERATOR("the Davit HPA operator"),
    CONTROL_PLANE("the HPA controller of Davit's control plane"),
    OTHER("the cluster's own HPA controller (kube-controller-manager)"),
    DETECTING("not yet known, because the Davit HPA operator is checking whether another controller is running"),
    UNKNOWN("not known without permission to list HorizontalPodAutoscalers in all namespaces");

    private final String description;

    ActiveHpaController(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Determines the controller from the operator's canary, if there is one, and from the API server's version. */
    public static ActiveHpaController detect(ClusterClient api, Instant now) {
        Set<HpaControllerDetector.DetectionResult> findings;
        try {
            findings = api.list(HorizontalPodAutoscaler.class, null)
                    .filter(CanaryHpa::isCanary)
                    // Any tenant can create a look-alike, but cannot give it the status that the operator writes.
                    .filter(canary -> CanaryHpa.hasConditions(canary) && !CanaryHpa.isStatusOverwritten(canary))
                    .map(canary -> HpaControllerDetector.inspectCanary(canary, now))
                    .collect(Collectors.toSet());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 403) {
                return UNKNOWN;
            }
            throw e;
        }
        if (findings.equals(Set.of(HpaControllerDetector.DetectionResult.SOLE_CONTROLLER))) {
            return OPERATOR;
        }
        if (findings.equals(Set.of(HpaControllerDetector.DetectionResult.UNDETERMINED))) {
            return DETECTING;
        }
        boolean isDavit =
                api.read("/version", JsonNode.class).path("compiler").asText().startsWith("java");
        return isDavit ? CONTROL_PLANE : OTHER;
    }
}
