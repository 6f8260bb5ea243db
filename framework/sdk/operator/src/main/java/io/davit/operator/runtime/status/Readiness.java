package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes whether an object is ready, according to the kstatus rules.
 *
 * @see <a href="https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md">kstatus</a>
 */
public final class Readiness {

    private static final ObjectMapper MAPPER = new KubernetesJson().mapper();

    private static final ClassValue<Optional<AnnotatedMember>> STATUS_ACCESSORS = new ClassValue<>() {
        @Override
        protected Optional<AnnotatedMember> computeValue(Class<?> type) {
            Optional<AnnotatedMember> accessor =
                    MAPPER.getSerializationConfig().introspect(MAPPER.constructType(type)).findProperties().stream()
                            .filter(property -> property.getName().equals("status"))
                            .findFirst()
                            .map(BeanPropertyDefinition::getAccessor);
            accessor.ifPresent(member -> member.fixAccess(true));
            return accessor;
        }
    };

    private Readiness() {}

    /**
     * Returns the reason why a method must wait for the object; empty if it is ready. An object that has failed
     * permanently stalls the resource.
     *
     * @param prefix the prefix of the message; empty for the method that has returned the object
     */
    public static Optional<Problem> findProblem(String method, String prefix, HasMetadata object) {
        return notReadyReason(object).map(notReadyReason -> {
            String subject = prefix + Kind.describe(object) + ": ";
            return failureMessage(object)
                    .map(cause -> new Problem(
                            method,
                            Severity.STALLED,
                            Kind.of(object).name() + "Failed",
                            subject + cause,
                            new Problem.FailedObject(Kind.describe(object), !prefix.isEmpty())))
                    .orElseGet(
                            () -> new Problem(method, Severity.WAITING, Problem.PROGRESSING, subject + notReadyReason));
        });
    }

    /** Returns whether the object is a custom resource for which no controller has written a status yet. */
    public static boolean hasNoStatus(HasMetadata object) {
        boolean custom = object instanceof CustomResource<?, ?>
                || (object instanceof GenericKubernetesResource
                        && Kind.of(object).apiVersion().contains("."));
        return custom && statusOf(object).isEmpty();
    }

    /** Returns the reason if the object has failed permanently. */
    public static Optional<String> failureMessage(HasMetadata object) {
        JsonNode status = statusOf(object);
        if (object.isMarkedForDeletion() || hasStaleObservedGeneration(object, status)) {
            return Optional.empty();
        }
        String phase = status.path("phase").asText();
        return switch (object) {
            case Job ignored ->
                findCondition(status, "Failed", "True").map(failed -> "it failed: " + describeCondition(failed));
            case Deployment ignored ->
                findCondition(status, "Progressing", "False")
                        .filter(it -> it.path("reason").asText().equals("ProgressDeadlineExceeded"))
                        .map(Readiness::describeCondition);
            case Pod ignored -> phase.equals("Failed") ? Optional.of("it failed") : Optional.empty();
            case PersistentVolumeClaim ignored ->
                phase.equals("Lost") ? Optional.of("its volume is lost") : Optional.empty();
            default ->
                findCondition(status, ResourceConditions.STALLED_TYPE, "True").map(Readiness::describeCondition);
        };
    }

    /** Returns why the object is not ready, such as {@code 1 of 3 replicas are available}, or empty if it is. */
    public static Optional<String> notReadyReason(HasMetadata object) {
        if (object.getMetadata().getDeletionTimestamp() != null) {
            return Optional.of("it is being deleted");
        }
        return Optional.ofNullable(
                switch (object) {
                    case Deployment deployment -> deploymentNotReadyReason(deployment);
                    case StatefulSet set -> statefulSetNotReadyReason(set);
                    case DaemonSet set -> daemonSetNotReadyReason(set);
                    case ReplicaSet set -> replicaSetNotReadyReason(set);
                    case Pod pod -> podNotReadyReason(pod);
                    case Job job -> jobNotReadyReason(job);
                    case PersistentVolumeClaim pvc -> pvcNotReadyReason(pvc);
                    case CustomResourceDefinition crd -> crdNotReadyReason(crd);
                    case Service service
                    when service.getStatus() == null
                            || service.getStatus().getConditions().isEmpty() -> null;
                    default -> notReadyReasonFromConditions(object);
                });
    }

    private static @Nullable String deploymentNotReadyReason(Deployment deployment) {
        DeploymentStatus status = deployment.getStatus();
        if (status == null || isGenerationUnobserved(deployment, status.getObservedGeneration())) {
            return "its controller has not observed the latest generation";
        }
        int desired = orDefault(deployment.getSpec().getReplicas(), 1);
        int updated = orDefault(status.getUpdatedReplicas(), 0);
        int available = orDefault(status.getAvailableReplicas(), 0);
        if (updated < desired) {
            return "%d of %d replicas are updated".formatted(updated, desired);
        }
        if (orDefault(status.getReplicas(), 0) > updated) {
            return "%d old replicas are still running".formatted(orDefault(status.getReplicas(), 0) - updated);
        }
        return available < desired ? "%d of %d replicas are available".formatted(available, desired) : null;
    }

    private static @Nullable String statefulSetNotReadyReason(StatefulSet set) {
        StatefulSetStatus status = set.getStatus();
        if (status == null || isGenerationUnobserved(set, status.getObservedGeneration())) {
            return "its controller has not observed the latest generation";
        }
        int desired = orDefault(set.getSpec().getReplicas(), 1);
        int ready = orDefault(status.getReadyReplicas(), 0);
        if (ready < desired) {
            return "%d of %d replicas are ready".formatted(ready, desired);
        }
        boolean rolling = status.getUpdateRevision() != null
                && !status.getUpdateRevision().equals(status.getCurrentRevision())
                && (set.getSpec().getUpdateStrategy() == null
                        || !"OnDelete".equals(set.getSpec().getUpdateStrategy().getType()));
        int partition = Optional.ofNullable(set.getSpec().getUpdateStrategy())
                .map(StatefulSetUpdateStrategy::getRollingUpdate)
                .map(RollingUpdateStatefulSetStrategy::getPartition)
                .orElse(0);
        int updated = orDefault(status.getUpdatedReplicas(), 0);
        return rolling && updated < desired - partition
                ? "%d of %d replicas are updated".formatted(updated, desired - partition)
                : null;
    }

    private static @Nullable String daemonSetNotReadyReason(DaemonSet set) {
        DaemonSetStatus status = set.getStatus();
        if (status == null || isGenerationUnobserved(set, status.getObservedGeneration())) {
            return "its controller has not observed the latest generation";
        }
        int desired = orDefault(status.getDesiredNumberScheduled(), 0);
        int available = orDefault(status.getNumberAvailable(), 0);
        if (available < desired) {
            return "%d of %d pods are available".formatted(available, desired);
        }
        int updated = orDefault(status.getUpdatedNumberScheduled(), 0);
        return updated < desired ? "%d of %d pods are updated".formatted(updated, desired) : null;
    }

    private static @Nullable String replicaSetNotReadyReason(ReplicaSet set) {
        ReplicaSetStatus status = set.getStatus();
        if (status == null || isGenerationUnobserved(set, status.getObservedGeneration())) {
            return "its controller has not observed the latest generation";
        }
        int desired = orDefault(set.getSpec().getReplicas(), 1);
        int available = orDefault(status.getAvailableReplicas(), 0);
        return available < desired ? "%d of %d replicas are available".formatted(available, desired) : null;
    }

    private static @Nullable String podNotReadyReason(Pod pod) {
        PodStatus status = pod.getStatus();
        if (status == null || status.getPhase() == null) {
            return "it is not scheduled";
        }
        return switch (status.getPhase()) {
            case "Succeeded" -> null;
            case "Running" -> {
                if (status.getConditions().stream().anyMatch(each -> isStaleReadiness(each, pod))) {
                    yield "the kubelet has not observed the latest generation";
                }
                yield isConditionTrue(status.getConditions(), "Ready", each -> each.getType(), each -> each.getStatus())
                        ? null
                        : "its containers are not ready";
            }
            default -> "it is " + status.getPhase();
        };
    }

    /** The image of a pod can change in place. An older kubelet does not report the generation. */
    private static boolean isStaleReadiness(PodCondition condition, Pod pod) {
        return "Ready".equals(condition.getType())
                && condition.getObservedGeneration() instanceof Long observed
                && pod.getMetadata().getGeneration() instanceof Long generation
                && observed < generation;
    }

    private static @Nullable String jobNotReadyReason(Job job) {
        JobStatus status = job.getStatus();
        if (status == null
                || (status.getStartTime() == null && status.getConditions().isEmpty())) {
            return "it has not started";
        }
        return isConditionTrue(status.getConditions(), "Failed", each -> each.getType(), each -> each.getStatus())
                ? "it failed"
                : null;
    }

    private static @Nullable String pvcNotReadyReason(PersistentVolumeClaim pvc) {
        String phase = pvc.getStatus() == null ? null : pvc.getStatus().getPhase();
        return "Bound".equals(phase) ? null : "it is not bound to a volume";
    }

    private static @Nullable String crdNotReadyReason(CustomResourceDefinition crd) {
        return crd.getStatus() != null
                        && isConditionTrue(
                                crd.getStatus().getConditions(),
                                "Established",
                                each -> each.getType(),
                                each -> each.getStatus())
                ? null
                : "it is not established";
    }

    private static @Nullable String notReadyReasonFromConditions(HasMetadata object) {
        JsonNode status = statusOf(object);
        Optional<JsonNode> ready =
                conditionsOfType(status, ResourceConditions.READY_TYPE).findFirst();
        if (hasStaleObservedGeneration(object, status)
                || ready.filter(it -> hasStaleObservedGeneration(object, it)).isPresent()) {
            return "its operator has not observed the latest generation";
        }
        return ready.filter(it -> !it.path("status").asText().equalsIgnoreCase("True"))
                .or(() -> findCondition(status, ResourceConditions.STALLED_TYPE, "True"))
                .or(() -> findCondition(status, ResourceConditions.RECONCILING_TYPE, "True"))
                .map(Readiness::describeCondition)
                .orElse(null);
    }

    /** The status of any kind, whether or not its class has fields for conditions. */
    static JsonNode statusOf(HasMetadata object) {
        Object value = object instanceof GenericKubernetesResource generic
                ? generic.getAdditionalProperties().get("status")
                : STATUS_ACCESSORS
                        .get(object.getClass())
                        .map(accessor -> accessor.getValue(object))
                        .orElse(null);
        ObjectNode status = value != null && MAPPER.valueToTree(value) instanceof ObjectNode declaredFields
                ? declaredFields
                : MAPPER.createObjectNode();
        if (object.getMetadata() instanceof ObservedMeta observed) {
            if (!observed.conditions().isEmpty()) {
                status.set("conditions", MAPPER.valueToTree(observed.conditions()));
            }
            if (observed.observedGeneration() != null) {
                status.put("observedGeneration", observed.observedGeneration());
            }
        }
        return status;
    }

    /** Whether a status or condition says that it describes an earlier generation. */
    private static boolean hasStaleObservedGeneration(HasMetadata object, JsonNode statusOrCondition) {
        long observed = statusOrCondition.path("observedGeneration").asLong();
        return observed != 0 && isGenerationUnobserved(object, observed);
    }

    private static Stream<JsonNode> conditionsOfType(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type));
    }

    private static Optional<JsonNode> findCondition(JsonNode status, String type, String value) {
        return conditionsOfType(status, type)
                .filter(each -> each.path("status").asText().equalsIgnoreCase(value))
                .findFirst();
    }

    private static String describeCondition(JsonNode condition) {
        String message = condition.path("message").asText();
        String reason = condition.path("reason").asText();
        return (reason.isEmpty()
                        ? condition.path("type").asText() + "="
                                + condition.path("status").asText()
                        : reason)
                + (message.isEmpty() ? "" : ": " + message);
    }

    private static boolean isGenerationUnobserved(HasMetadata object, @Nullable Long observedGeneration) {
        Long generation = object.getMetadata().getGeneration();
        return generation != null && (observedGeneration == null || observedGeneration < generation);
    }

    private static <C> boolean isConditionTrue(
            List<C> conditions, String type, Function<C, String> typeOf, Function<C, String> statusOf) {
        return conditions.stream()
                .anyMatch(each ->
                        typeOf.apply(each).equals(type) && statusOf.apply(each).equals("True"));
    }

    private static int orDefault(@Nullable Integer number, int other) {
        return number == null ? other : number;
    }
}
