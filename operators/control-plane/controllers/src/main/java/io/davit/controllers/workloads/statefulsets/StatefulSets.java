package io.davit.controllers.workloads.statefulsets;

import io.davit.controllers.workloads.Dependents;
import io.davit.controllers.workloads.Writer;
import io.davit.controllers.workloads.revisions.History;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * Brings the pods of StatefulSets to what these say, one after the other.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/">StatefulSets</a>
 */
public final class StatefulSets implements Controller {

    static final String NAME = "statefulset-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<StatefulSet> sets = cluster.watch(StatefulSet.class, Key::of);
        Dependents<StatefulSet, Pod> pods = new Dependents<>(
                cluster,
                StatefulSet.class,
                Pod.class,
                set -> set.getSpec().getSelector(),
                (set, pod) -> Identity.ordinal(set, pod) >= 0);
        Watched<PersistentVolumeClaim> claims = cluster.watch(PersistentVolumeClaim.class, claim -> null);
        History<StatefulSet> history = new History<>(
                cluster,
                StatefulSet.class,
                set -> set.getSpec().getSelector(),
                set -> set.getSpec().getTemplate());
        Changes changes = new Changes(cluster, pods, claims);
        return Writer.retrying(key -> sets.get(key)
                .map(set -> new StatefulStep(cluster, set, pods.of(set), history, changes).take())
                .orElse(Next.change()));
    }
}
