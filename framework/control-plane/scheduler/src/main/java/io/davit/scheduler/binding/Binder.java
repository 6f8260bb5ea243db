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

    private static final String POD_SCHEDULED_CONDITION = "PodScheduled";

    private final Cluster cluster;
    private final PodStatusPatcher statusPatcher;

    public Binder(Cluster cluster, PodStatusPatcher statusPatcher) {
        this.cluster = cluster;
        this.statusPatcher = statusPatcher;
    }

    /** Binds the pod to the node. Returns false if the pod was deleted or is already bound. */
    public boolean bind(Pod pod, Profile profile, String nodeName) {
        PodInfo podInfo = PodInfo.of(pod);
        Optional<Extender> binderExtender = profile.extenders().stream()
                .filter(each -> each.isBinderFor(podInfo))
                .findFirst();
        if (binderExtender.isPresent()) {
            binderExtender.get().bind(pod, nodeName);
        } else if (!bind(pod, nodeName)) {
            return false;
        }
        String message = "Successfully assigned %s/%s to %s".formatted(podInfo.namespace(), podInfo.name(), nodeName);
        cluster.events().from(pod.getSpec().getSchedulerName()).normal(pod, "Scheduled", message);
        return true;
    }

    private boolean bind(Pod pod, String nodeName) {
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
                                    .withName(nodeName)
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
     * @param nominatedNodeName the nominated node, or an empty string
     */
    public void reportFailure(Pod pod, String reason, String message, String nominatedNodeName) {
        cluster.events().from(pod.getSpec().getSchedulerName()).warning(pod, "FailedScheduling", message);
        PodCondition before = PodStatusPatcher.findCondition(pod, POD_SCHEDULED_CONDITION);
        if (before == null
                || !message.equals(before.getMessage())
                || !nominatedNodeName.equals(PodInfo.nominatedNode(pod))) {
            statusPatcher.setCondition(pod, POD_SCHEDULED_CONDITION, "False", reason, message, nominatedNodeName);
        }
    }
}
