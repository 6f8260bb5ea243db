package io.davit.hpa.scale;

import io.davit.hpa.decision.Workload;
import io.davit.hpa.metrics.RestMapper;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;

/**
 * The {@code scale} subresource of an HPA's target.
 *
 * @param path the API path of the subresource
 */
public record ScaleTarget(String path, Scale scale) {

    /** The query of every write. GitOps tools ignore changes of replicas by the name of this field manager. */
    public static final String FIELD_MANAGER_QUERY = "?fieldManager=kube-controller-manager";

    private static final int MAX_ATTEMPTS = 3;
    private static final String JSON_MEDIA_TYPE = "application/json";

    /** Finds pods and the HPAs that select them. */
    public interface PodFinder {

        List<Pod> select(LabelSelector selector);

        /** Returns the HPAs that select these pods, as {@code namespace/name}. */
        default List<String> findAutoscalers(List<Pod> pods) {
            return List.of();
        }
    }

    /**
     * @throws KubernetesClientException if the target does not exist or is not scalable
     */
    public static ScaleTarget read(ClusterClient api, RestMapper restMapper, HorizontalPodAutoscaler autoscaler) {
        CrossVersionObjectReference target = autoscaler.getSpec().getScaleTargetRef();
        String path = restMapper.objectPath(
                        Objects.requireNonNullElse(target.getApiVersion(), "v1"),
                        target.getKind(),
                        autoscaler.getMetadata().getNamespace(),
                        target.getName())
                + "/scale";
        return read(api, path);
    }

    /** Reads the scale subresource at an API path. */
    public static ScaleTarget read(ClusterClient api, String path) {
        return new ScaleTarget(path, api.read(path, Scale.class));
    }

    /** Returns the desired replica count. */
    public int replicas() {
        return Objects.requireNonNullElse(
                scale.getSpec() == null ? null : scale.getSpec().getReplicas(), 0);
    }

    private int statusReplicas() {
        return scale.getStatus() == null
                ? 0
                : Objects.requireNonNullElse(scale.getStatus().getReplicas(), 0);
    }

    /** Returns the pod selector; empty if there is none. */
    public String selector() {
        return scale.getStatus() == null
                ? ""
                : Objects.requireNonNullElse(scale.getStatus().getSelector(), "");
    }

    public Workload toWorkload(PodFinder pods) {
        String selectorString = selector();
        if (selectorString.isEmpty()) {
            return workloadWithInvalidSelector(Workload.SelectorProblem.missing());
        }
        LabelSelector selector;
        try {
            selector = LabelSelectors.parse(selectorString);
        } catch (IllegalArgumentException e) {
            return workloadWithInvalidSelector(Workload.SelectorProblem.invalid(String.valueOf(e.getMessage())));
        }
        List<Pod> selected = pods.select(selector);
        List<String> autoscalers = pods.findAutoscalers(selected);
        return autoscalers.size() > 1
                ? workloadWithInvalidSelector(Workload.SelectorProblem.ambiguous(selectorString, autoscalers))
                : new Workload(namespace(), replicas(), statusReplicas(), selector, selected);
    }

    private Workload workloadWithInvalidSelector(Workload.SelectorProblem problem) {
        return new Workload(namespace(), replicas(), statusReplicas(), new LabelSelector(), List.of(), problem);
    }

    private String namespace() {
        return scale.getMetadata().getNamespace();
    }

    /**
     * Updates the replica count, and retries a conflict unless another client has changed that count. A workload's
     * status updates also cause conflicts.
     */
    public void scaleWithConflictRetry(ClusterClient api, int replicas) {
        int expected = replicas();
        ScaleTarget latest = this;
        for (int attempt = 1; latest.replicas() != replicas; attempt++) {
            try {
                latest.updateReplicas(api, replicas);
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != 409 || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                latest = read(api, path);
                if (latest.replicas() != expected && latest.replicas() != replicas) {
                    throw e;
                }
            }
        }
    }

    /** Updates the replica count. */
    public void updateReplicas(ClusterClient api, int replicas) {
        scale.setSpec(new ScaleSpec(replicas));
        api.send("PUT", path + FIELD_MANAGER_QUERY, JSON_MEDIA_TYPE, scale);
    }
}
