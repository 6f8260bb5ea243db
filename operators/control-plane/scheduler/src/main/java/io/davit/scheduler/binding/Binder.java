package io.davit.scheduler.binding;

import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.davit.scheduler.cluster.PodInfo;
import io.davit.scheduler.profile.Extender;
import io.davit.scheduler.profile.Profile;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/** Writes scheduling decisions to the API server and records their Events. */
public final class Binder {

    private static final String POD_SCHEDULED = "PodScheduled";

    private final Cluster cluster;
    private final PodStatusPatch statusPatch;

    public Binder(Cluster cluster, PodStatusPatch statusPatch) {
        this.cluster = cluster;
        this.statusPatch = statusPatch;
    }

    /** Binds the pod to the node. Returns false if the pod was deleted or is already bound. */
    public boolean bind(Pod pod, Profile profile, String node) {
        PodInfo demand = PodInfo.of(pod);
        Optional<Extender> other = profile.extenders().stream()
                .filter(each -> each.isBinderFor(demand))
                .findFirst();
        if (other.isPresent()) {
            other.get().bind(pod, node);
        } else if (!bind(pod, node)) {
            return false;
        }
        String message = "Successfully assigned %s/%s to %s".formatted(demand.namespace(), demand.name(), node);
        cluster.events().from(pod.getSpec().getSchedulerName()).normal(pod, "Scheduled", message);
        return true;
    }

    private boolean bind(Pod pod, String node) {
        ObjectMeta meta = pod.getMetadata();
        String path = Kind.of(Pod.class).path(meta.getNamespace(), meta.getName());
        try {
            cluster.api()
                    .send(
                            "POST",
                            path + "/binding",
                            "application/json",
                            new BindingBuilder()
                                    .withNewMetadata()
                                    .withNamespace(meta.getNamespace())
                                    .withName(meta.getName())
                                    .withUid(meta.getUid())
                                    .endMetadata()
                                    .withNewTarget()
                                    .withKind("Node")
                                    .withName(node)
                                    .endTarget()
                                    .build());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 409) {
                return false;
            }
            throw e;
        }
        return true;
    }

    /**
     * Reports why the pod was not scheduled, in its condition and in an Event.
     *
     * @param reason {@code Unschedulable}, or {@code SchedulerError} if scheduling failed with an error
     * @param nominated the nominated node, or an empty string
     */
    public void reportFailure(Pod pod, String reason, String message, String nominated) {
        cluster.events().from(pod.getSpec().getSchedulerName()).warning(pod, "FailedScheduling", message);
        PodCondition before = PodStatusPatch.findCondition(pod, POD_SCHEDULED);
        if (before == null || !message.equals(before.getMessage()) || !nominated.equals(PodInfo.nominatedNode(pod))) {
            statusPatch.setCondition(pod, POD_SCHEDULED, "False", reason, message, nominated);
        }
    }
}
