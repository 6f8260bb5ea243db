package io.davit.backup.restore;

import io.davit.backup.restore.PlannedAction.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Omits the backed-up pods and ReplicaSets of workloads that the cluster keeps. They would run beside the workload's own
 * pods, on the same volume, and even while it is scaled to zero.
 */
final class SupersededObjects {

    private static final Set<String> DEPENDENTS = Set.of("pods", "replicasets.apps");
    private static final Set<String> CONTROLLERS =
            Set.of("replicasets.apps", "deployments.apps", "statefulsets.apps", "daemonsets.apps");

    /** A pod, its ReplicaSet, and that one's Deployment. */
    private static final int MAX_OWNER_DEPTH = 2;

    private SupersededObjects() {}

    static List<PlannedAction> omit(List<PlannedAction> planned) {
        Map<String, PlannedAction> controllers = new HashMap<>();
        planned.stream()
                .filter(each -> CONTROLLERS.contains(each.sourcePath().resource()))
                .forEach(each -> controllers.put(each.uid(), each));
        return planned.stream()
                .map(each -> each.action() == Action.CREATE
                                && DEPENDENTS.contains(each.sourcePath().resource())
                                && hasKeptOwner(each, controllers, MAX_OWNER_DEPTH)
                        ? each.withAction(Action.OMIT, "its controller exists, and creates its own")
                        : each)
                .toList();
    }

    private static boolean hasKeptOwner(PlannedAction object, Map<String, PlannedAction> controllers, int depth) {
        for (String uid : object.ownerReferences().findValuesAsText("uid")) {
            PlannedAction owner = controllers.get(uid);
            if (owner != null
                    && (owner.action() == Action.KEEP
                            || owner.action() == Action.SKIP
                            || (depth > 1 && hasKeptOwner(owner, controllers, depth - 1)))) {
                return true;
            }
        }
        return false;
    }
}
