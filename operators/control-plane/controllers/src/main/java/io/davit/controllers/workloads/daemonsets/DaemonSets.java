package io.davit.controllers.workloads.daemonsets;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.PodMaker;
import io.davit.controllers.workloads.Writer;
import io.davit.controllers.workloads.revisions.History;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

/**
 * Runs a pod on each node that a DaemonSet selects.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/">DaemonSet</a>
 */
public final class DaemonSets implements Controller {

    static final String SOURCE = "daemonset-controller";

    @Override
    public String name() {
        return "daemonset-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<DaemonSet> sets = cluster.watch(DaemonSet.class, Key::of);
        Watched<Node> nodes = cluster.watchAll(
                Node.class, node -> sets.all().stream().map(Key::of).toList());
        Dependents<DaemonSet, Pod> pods = new Dependents<>(
                cluster, DaemonSet.class, Pod.class, set -> set.getSpec().getSelector());
        History<DaemonSet> history = new History<>(
                cluster,
                DaemonSet.class,
                set -> set.getSpec().getSelector(),
                set -> set.getSpec().getTemplate());
        PodMaker<DaemonSet> maker = new PodMaker<>(cluster, SOURCE, pods);
        FailureBackoff backoff = new FailureBackoff();
        return Writer.retrying(key -> sets.get(key)
                .filter(set -> !set.isMarkedForDeletion())
                .map(set -> new DaemonStep(cluster, set, nodes.all(), pods, history, maker, backoff).take())
                .orElse(Next.change()));
    }
}
