package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.dependent.FinishedPods;
import io.davit.operator.runtime.status.Readiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Objects;

/** Derives the {@link Member.Health} of a pod or a workload from its status. */
final class MemberHealth {
    private MemberHealth() {}

    /** @param ready whether the object is ready by the rules of its method */
    static Member.Health of(HasMetadata object, boolean ready) {
        if (object.isMarkedForDeletion()) {
            return Member.Health.TERMINATING;
        }
        if (object instanceof Pod pod && FinishedPods.hasFinished(pod)) {
            return Member.Health.FAILED;
        }
        if (ready && !isScalingDown(object)) {
            return Member.Health.READY;
        }
        return hasReadyPod(object) ? Member.Health.DEGRADED : Member.Health.DOWN;
    }

    static boolean isReadySince(Pod pod, Instant time) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(each -> each.getType().equals("Ready")
                        && each.getLastTransitionTime() != null
                        && !Instant.parse(each.getLastTransitionTime()).isAfter(time));
    }

    private static boolean isScalingDown(HasMetadata object) {
        return object instanceof StatefulSet set
                && set.getStatus() != null
                && Objects.requireNonNullElse(set.getStatus().getReplicas(), 0)
                        > set.getSpec().getReplicas();
    }

    private static boolean hasReadyPod(HasMetadata object) {
        Integer ready = switch (object) {
            case Pod pod -> Readiness.notReadyReason(pod).isEmpty() ? Integer.valueOf(1) : null;
            case StatefulSet set when set.getStatus() != null -> set.getStatus().getReadyReplicas();
            case Deployment deployment
            when deployment.getStatus() != null -> deployment.getStatus().getReadyReplicas();
            case DaemonSet set when set.getStatus() != null -> set.getStatus().getNumberReady();
            default -> null;
        };
        return ready != null && ready > 0;
    }
}
