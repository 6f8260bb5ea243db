package io.davit.hpa;

import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ReplicationControllerBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/**
 * A HorizontalPodAutoscaler used to detect other HPA controllers.
 *
 * <p>It is healthy no matter which controller writes its status. Its target has zero replicas, so another controller
 * reports {@code AbleToScale} and {@code ScalingDisabled} without reading metrics. This controller also reports {@code
 * AbleToScale}, with a reason that no other controller uses.
 */
final class CanaryHpa {

    private static final String CONDITION_REASON = "DetectingControllers";
    private static final String TARGET_NAME_SUFFIX = "-canary";
    private static final String FIELD_MANAGER = "davit-hpa";

    private CanaryHpa() {}

    static boolean isCanary(HorizontalPodAutoscaler autoscaler) {
        return new CrossVersionObjectReference(
                        "v1", "ReplicationController", autoscaler.getMetadata().getName() + TARGET_NAME_SUFFIX)
                .equals(autoscaler.getSpec().getScaleTargetRef());
    }

    /** Without conditions, Argo CD shows an autoscaler as Progressing. */
    static boolean hasConditions(HorizontalPodAutoscaler canary) {
        return canary.getStatus() != null && !canary.getStatus().getConditions().isEmpty();
    }

    /** Returns whether another controller has written the status since the last reset. */
    static boolean isStatusOverwritten(HorizontalPodAutoscaler canary) {
        return hasConditions(canary)
                && canary.getStatus().getConditions().stream()
                        .anyMatch(each -> !CONDITION_REASON.equals(each.getReason()));
    }

    static Instant lastResetTime(HorizontalPodAutoscaler canary) {
        String reset = canary.getStatus() == null ? null : canary.getStatus().getLastScaleTime();
        return Instant.parse(
                Objects.requireNonNullElse(reset, canary.getMetadata().getCreationTimestamp()));
    }

    /** Resets the status and stores the time in {@code lastScaleTime}, which the canary does not otherwise use. */
    static void resetStatus(ClusterClient api, HorizontalPodAutoscaler canary, Instant time) {
        String timestamp = time.truncatedTo(ChronoUnit.SECONDS).toString();
        HpaReconciler.writeStatus(
                api,
                new HorizontalPodAutoscalerBuilder(canary)
                        .withNewStatus()
                        .withDesiredReplicas(0)
                        .withLastScaleTime(timestamp)
                        .addNewCondition()
                        .withType("AbleToScale")
                        .withStatus("True")
                        .withReason(CONDITION_REASON)
                        .withMessage("this autoscaler scales nothing: it detects other autoscaling controllers")
                        .withLastTransitionTime(timestamp)
                        .endCondition()
                        .endStatus()
                        .build());
    }

    /** Returns whether the canary is from a release in which its target Deployment did not exist. */
    static boolean hasLegacyTarget(HorizontalPodAutoscaler canary) {
        return new CrossVersionObjectReference(
                        "apps/v1", "Deployment", canary.getMetadata().getName() + TARGET_NAME_SUFFIX)
                .equals(canary.getSpec().getScaleTargetRef());
    }

    /**
     * Applies the canary and its target, for an application that runs without its chart.
     *
     * @return false without the permission, which the chart does not grant
     */
    static boolean install(ClusterClient api, Key key) {
        String target = key.name() + TARGET_NAME_SUFFIX;
        List<HasMetadata> objects = List.of(
                new ReplicationControllerBuilder()
                        .withNewMetadata()
                        .withNamespace(key.namespace())
                        .withName(target)
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(0)
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToLabels("app.kubernetes.io/name", FIELD_MANAGER + TARGET_NAME_SUFFIX)
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("never-started")
                        .withImage(FIELD_MANAGER)
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build(),
                new HorizontalPodAutoscalerBuilder()
                        .withNewMetadata()
                        .withNamespace(key.namespace())
                        .withName(key.name())
                        .endMetadata()
                        .withNewSpec()
                        .withMaxReplicas(1)
                        .withNewScaleTargetRef("v1", "ReplicationController", target)
                        .endSpec()
                        .build());
        if (!objects.stream().allMatch(object -> isAllowed(api, "create", object) && isAllowed(api, "patch", object))) {
            return false;
        }
        objects.forEach(object -> api.apply(object, FIELD_MANAGER));
        return true;
    }

    private static boolean isAllowed(ClusterClient api, String verb, HasMetadata object) {
        SelfSubjectAccessReview review = new SelfSubjectAccessReviewBuilder()
                .withNewSpec()
                .withNewResourceAttributes()
                .withVerb(verb)
                .withGroup(HasMetadata.getGroup(object.getClass()))
                .withResource(object.getPlural())
                .withNamespace(object.getMetadata().getNamespace())
                .endResourceAttributes()
                .endSpec()
                .build();
        return api.send(
                        "POST",
                        ApiResource.of(review.getClass()).path(null),
                        "application/json",
                        review,
                        SelfSubjectAccessReview.class)
                .getStatus()
                .getAllowed();
    }
}
