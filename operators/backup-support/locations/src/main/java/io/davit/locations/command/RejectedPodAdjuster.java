package io.davit.locations.command;

import io.davit.locations.BackupException;
import io.davit.locations.CapacityException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adapts a pod to the admission policies of its namespace. Each change is tried once, after a rejection that it may resolve. */
final class RejectedPodAdjuster {

    private enum Adjustment {
        LIMITS,
        NO_RESOURCES,
        NON_ROOT,
        ASSIGNED_USER
    }

    private final Set<Adjustment> attemptedAdjustments = EnumSet.noneOf(Adjustment.class);
    private final ResourceRequirements resources;
    private final @Nullable PodUser user;

    private final Predicate<Pod> isUserAssigned;

    /**
     * @param user the user to run as if root is rejected; null if unknown
     * @param isUserAssigned tests whether a pod without a user may run as one that admission assigns
     */
    RejectedPodAdjuster(ResourceRequirements resources, @Nullable PodUser user, Predicate<Pod> isUserAssigned) {
        this.isUserAssigned = isUserAssigned;
        this.resources = resources;
        this.user = user;
    }

    /** Returns whether the rejection is one that occurs until a new namespace's controllers or a webhook are ready. */
    static boolean isTransientRejection(String message) {
        return message.contains("error looking up service account")
                || message.contains("status unknown for quota")
                || message.contains("failed calling webhook");
    }

    /**
     * Returns the pod to try next.
     *
     * @throws BackupException if no change can help
     */
    Pod adjustAfterRejection(Pod rejected, String message) {
        boolean quota = CapacityException.isQuotaRejection(message) || message.contains("failed quota");
        boolean limitRange = message.contains(" per Container is ") || message.contains(" per Pod is ");
        if (quota && message.contains("must specify") && attemptedAdjustments.add(Adjustment.LIMITS)) {
            return withResources(rejected, resources);
        }
        if (limitRange && attemptedAdjustments.add(Adjustment.NO_RESOURCES)) {
            // The LimitRange then applies its own defaults.
            return withResources(rejected, new ResourceRequirements());
        }
        if (!quota && !limitRange && user != null && attemptedAdjustments.add(Adjustment.NON_ROOT)) {
            return HelperPodSpecs.withRestrictedSecurityContext(rejected, user);
        }
        if (!quota && !limitRange && attemptedAdjustments.add(Adjustment.ASSIGNED_USER)) {
            Pod assigned = HelperPodSpecs.withAdmissionAssignedUser(rejected);
            if (isUserAssigned.test(assigned)) {
                return assigned;
            }
        }
        String advice;
        if (quota || limitRange) {
            advice =
                    "Allow one more pod in the namespace's ResourceQuota and LimitRange, or change dataMover.resources in the chart";
        } else if (user == null) {
            advice =
                    "The pod must run as root, because the owner of the files is unknown. Allow the baseline Pod Security"
                            + " Standard until it has finished";
        } else {
            advice = "Exempt pods with the label " + ExecPods.HELPER_LABEL
                    + " from the policy, or set what it requires in the chart's dataMover values";
        }
        String description = "namespace %s rejects the data mover pod: %s. %s"
                .formatted(rejected.getMetadata().getNamespace(), message, advice);
        throw CapacityException.isQuotaRejection(message)
                ? new CapacityException(CapacityException.Limit.QUOTA, "PodRejected", description)
                : new BackupException("PodRejected", description);
    }

    private static Pod withResources(Pod pod, ResourceRequirements resources) {
        Pod changed = new PodBuilder(pod).build();
        Container container = changed.getSpec().getContainers().getFirst();
        container.setResources(resources);
        return changed;
    }
}
