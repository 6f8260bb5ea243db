package io.davit.controllers.workloads.statefulsets;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.revisions.ControllerHistory;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Creates, updates and deletes the pods of StatefulSets in order.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/">StatefulSets</a>
 */
public final class StatefulSetController implements Controller {

    static final String NAME = "statefulset-controller";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<StatefulSet> sets = cluster.watch(StatefulSet.class);
        ControlledObjects<StatefulSet, Pod> pods = new ControlledObjects<>(
                cluster,
                StatefulSet.class,
                Pod.class,
                set -> set.getSpec().getSelector(),
                (set, pod) -> PodIdentity.ordinal(set, pod) >= 0);
        Cache<PersistentVolumeClaim> claims =
                cluster.watchAll(PersistentVolumeClaim.class, claim -> statefulSetsMatchingName(claim, sets));
        // A pod of another owner, or of none, may hold the name that a StatefulSet waits for.
        cluster.watchAll(Pod.class, pod -> statefulSetsMatchingName(pod, sets));
        ControllerHistory<StatefulSet> history = new ControllerHistory<>(
                cluster,
                StatefulSet.class,
                set -> set.getSpec().getSelector(),
                set -> set.getSpec().getTemplate());
        StatefulPodControl control = new StatefulPodControl(cluster, pods, claims);
        return ControllerClient.requeueOnConflict(key -> sets.get(key)
                .filter(set -> !set.isMarkedForDeletion())
                .map(set -> new StatefulSetSync(cluster, set, pods.claimObjects(set), history, control).sync())
                .orElse(Result.done()));
    }

    /** The StatefulSets whose pod or PVC could have this object's name, which is {@code [template-]set-ordinal}. */
    private static List<Key> statefulSetsMatchingName(HasMetadata object, Cache<StatefulSet> sets) {
        String name = object.getMetadata().getName();
        int end = name.lastIndexOf('-');
        if (end < 0 || !name.chars().skip(end + 1L).allMatch(Character::isDigit)) {
            return List.of();
        }
        return IntStream.range(0, end)
                .filter(start -> start == 0 || name.charAt(start - 1) == '-')
                .mapToObj(start -> new Key(object.getMetadata().getNamespace(), name.substring(start, end)))
                .filter(key -> sets.get(key).isPresent())
                .toList();
    }
}
