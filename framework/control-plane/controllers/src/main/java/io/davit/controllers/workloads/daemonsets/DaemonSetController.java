package io.davit.controllers.workloads.daemonsets;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

/**
 * Runs a pod on each node that a DaemonSet selects.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/">DaemonSet</a>
 */
public final class DaemonSetController implements Controller {

    static final String EVENT_SOURCE = "daemonset-controller";

    @Override
    public String name() {
        return "daemonset-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<DaemonSet> sets = cluster.watch(DaemonSet.class);
        Cache<Node> nodes = cluster.watchAll(
                Node.class, node -> sets.all().stream().map(Key::of).toList());
        ControlledObjects<DaemonSet, Pod> pods = new ControlledObjects<>(
                cluster, DaemonSet.class, Pod.class, set -> set.getSpec().getSelector());
        ControllerHistory<DaemonSet> history = new ControllerHistory<>(
                cluster,
                DaemonSet.class,
                set -> set.getSpec().getSelector(),
                set -> set.getSpec().getTemplate());
        PodControl<DaemonSet> podControl = new PodControl<>(cluster, EVENT_SOURCE, pods);
        FailureBackoff backoff = new FailureBackoff();
        return ControllerClient.requeueOnConflict(key -> sets.get(key)
                .filter(set -> !set.isMarkedForDeletion())
                .map(set -> new DaemonSetSync(cluster, set, nodes.all(), pods, history, podControl, backoff).sync())
                .orElse(Result.done()));
    }
}
