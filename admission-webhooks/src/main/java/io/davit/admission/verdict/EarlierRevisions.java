package io.davit.admission.verdict;

import io.davit.admission.manifest.Manifest;
import io.davit.model.GroupVersionKind;
import io.davit.policy.PolicyRequest;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the objects that a workload keeps as its history. They run nothing, and need no correction. */
public final class EarlierRevisions {

    private EarlierRevisions() {}

    /** Returns whether an object is a controlled ReplicaSet without replicas. */
    public static boolean isScaledDown(ObjectNode object) {
        return Manifest.kindOf(object).equals(new GroupVersionKind("apps", "v1", "ReplicaSet"))
                && object.at("/spec/replicas").asInt(1) == 0
                && object.at("/metadata/ownerReferences")
                        .valueStream()
                        .anyMatch(owner -> owner.path("controller").asBoolean(false));
    }

    /** Returns whether a request is for a finished Job or pod whose workload has changed since. Reads the owners. */
    public static boolean isFinishedAndReplaced(PolicyRequest request) {
        ObjectNode object = Objects.requireNonNull(request.object(request.requestVersion()));
        if (request.requestVersion().equals(Workload.POD_VERSION)) {
            return List.of("Succeeded", "Failed")
                            .contains(object.at("/status/phase").asString(""))
                    && ReviewedRequest.resolveOwners(request).stream().anyMatch(owner -> !owner.hasCurrentPodSpec());
        }
        return object.at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> List.of("Complete", "Failed")
                                        .contains(each.path("type").asString(""))
                                && each.path("status").asString("").equals("True"))
                && ReviewedRequest.resolveOwners(request).stream()
                        .anyMatch(owner -> owner.workload() == Workload.CRONJOBS
                                && !ControlledObjects.isRunOf(object, owner.object()));
    }
}
