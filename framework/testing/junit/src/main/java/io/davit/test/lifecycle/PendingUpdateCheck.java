package io.davit.test.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.plan.OperatorPlan;
import io.davit.test.lifecycle.Violation.Promise;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks that a resource whose update is pending has the workloads and ConfigMaps that it had before the release. */
final class PendingUpdateCheck {

    private final OperatorPlan plan;
    private final NamespaceState state;
    private final Map<String, StoredObject> earlierByUid = new HashMap<>();

    /** The releases that each object has had. To get one of them again is a rollback, which does not wait. */
    private final Map<String, Set<JsonNode>> releasesByUid = new HashMap<>();

    private boolean pending;

    PendingUpdateCheck(OperatorPlan plan, NamespaceState state) {
        this.plan = plan;
        this.state = state;
    }

    /**
     * Notes the objects when a release is installed. The operator may restart or replace a pod at any time, as a repair.
     *
     * @param removalsBegun the members that may have left the system, whose removal the operator must complete
     */
    void begin(Set<String> removalsBegun) {
        earlierByUid.clear();
        pending = false;
        state.all()
                .filter(object ->
                        object.is(ConfigMap.class) || object.is(Deployment.class) || object.is(StatefulSet.class))
                .filter(object -> state.methodOf(object)
                        .filter(step -> !plan.dependsOnObservation(step))
                        .isPresent())
                .filter(object -> !object.isTerminating() && !removalsBegun.contains(object.id()))
                .filter(object -> !isCreatedEarly(object))
                .forEach(object -> earlierByUid.put(object.uid(), object));
        earlierByUid.forEach((uid, object) ->
                releasesByUid.computeIfAbsent(uid, any -> new HashSet<>()).add(releaseOf(object)));
    }

    /** An object of a release that no workload has is not in use, so it may be pruned when that release is withdrawn. */
    private boolean isCreatedEarly(StoredObject object) {
        return state.all()
                .noneMatch(other -> other.isWorkload() && releaseOf(other).equals(releaseOf(object)));
    }

    void exempt(String uid) {
        earlierByUid.remove(uid);
    }

    /** A skip ends a turn, in which the resource may have received a part of the release. It then waits for the rest. */
    void onSteering() {
        if (!pending) {
            earlierByUid.clear();
        }
    }

    /** The check ends when the resource is edited, or its update begins. */
    void onResourceWrite(Journal.Stored write) {
        StoredObject resource = write.object();
        boolean edited = write.before() == null || write.before().generation() != resource.generation();
        boolean wasPending = pending;
        pending = resource.findPendingUpdate()
                .filter(condition -> condition.path("message").asText().contains("release"))
                .isPresent();
        if (edited || resource.isTerminating() || write.after() == null || (wasPending && !pending)) {
            earlierByUid.clear();
        }
    }

    void run() {
        if (!pending) {
            return;
        }
        for (StoredObject earlier : earlierByUid.values()) {
            JsonNode release =
                    state.find(earlier.id()).map(PendingUpdateCheck::releaseOf).orElse(null);
            if (release == null
                    || !releasesByUid.getOrDefault(earlier.uid(), Set.of()).contains(release)) {
                throw new Violation(
                        Promise.PACES,
                        earlier.id() + (release == null ? " was pruned" : " was updated to the release " + release));
            }
        }
    }

    private static JsonNode releaseOf(StoredObject object) {
        return object.annotations().path(Scenario.RELEASE_ANNOTATION);
    }
}
