package io.davit.scheduler.binding;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.davit.scheduler.cluster.PodInfo;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;

/** Deletes the victims of a preemption, and records the reason on each. */
public final class VictimEvictor {

    private final Cluster cluster;
    private final PodStatusPatcher statusPatcher;

    public VictimEvictor(Cluster cluster, PodStatusPatcher statusPatcher) {
        this.cluster = cluster;
        this.statusPatcher = statusPatcher;
    }

    public void evict(List<PodInfo> victims, Pod preemptor, String nodeName) {
        String scheduler = preemptor.getSpec().getSchedulerName();
        for (PodInfo victim : victims) {
            if (!victim.isTerminating()) {
                evict(victim.pod(), scheduler);
                cluster.events()
                        .from(scheduler)
                        .normal(
                                victim.pod(),
                                "Preempted",
                                "Preempted by pod %s on node %s"
                                        .formatted(preemptor.getMetadata().getUid(), nodeName));
            }
        }
    }

    private void evict(Pod victim, String scheduler) {
        statusPatcher.setCondition(
                victim,
                PodInfo.DISRUPTION_TARGET_CONDITION,
                "True",
                PodInfo.PREEMPTION_BY_SCHEDULER_REASON,
                scheduler + ": preempting to accommodate a higher priority pod");
        DeleteOptions options = new DeleteOptions();
        options.setPreconditions(new Preconditions(null, victim.getMetadata().getUid()));
        String path = Kind.of(Pod.class)
                .path(victim.getMetadata().getNamespace(), victim.getMetadata().getName());
        try {
            cluster.api().send("DELETE", path, "application/json", options, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (!cluster.api().isGone(victim, e)) {
                throw e;
            }
        }
    }
}
