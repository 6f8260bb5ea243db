package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads the stored status of a resource, including the standard fields that its class does not declare. */
public final class StatusReader {

    private final ApiClient api;
    private final ConditionPolicy policy;

    public StatusReader(ApiClient api, ConditionPolicy policy) {
        this.api = api;
        this.policy = policy;
    }

    public static boolean isReadyCondition(Condition condition) {
        return ResourceConditions.READY_TYPE.equals(condition.getType());
    }

    /** Returns the resource's stored conditions. */
    public List<Condition> storedConditions(HasMetadata resource) {
        return resource.getMetadata() instanceof ObservedMeta meta
                        && !meta.conditions().isEmpty()
                        && Unreadable.findMarker(resource).isEmpty()
                ? meta.conditions()
                : storedConditions(currentStatus(resource));
    }

    /** Returns whether the resource's status is that of its current generation. */
    public boolean isCurrentGenerationObserved(HasMetadata resource) {
        long observed = resource.getMetadata() instanceof ObservedMeta meta && meta.observedGeneration() != null
                ? meta.observedGeneration()
                : currentStatus(resource)
                        .path(UndeclaredFields.OBSERVED_GENERATION_FIELD)
                        .asLong();
        return Objects.equals(resource.getMetadata().getGeneration(), observed);
    }

    /** Returns whether the resource is ready at its current generation. Without standard conditions, any current status counts. */
    public boolean isReady(HasMetadata resource) {
        return policy.writesStandardConditions()
                ? isReady(resource, 0)
                : StatusContract.isCurrent(currentStatus(resource), generationOf(resource));
    }

    /** Returns the latest transition of a current status that has no {@code Ready} condition to tell when a problem began. */
    public Optional<Instant> lastTransitionWithoutReady(HasMetadata resource) {
        List<Condition> stored = storedConditions(resource);
        return stored.stream().anyMatch(StatusReader::isReadyCondition)
                        || !StatusContract.isCurrent(currentStatus(resource), generationOf(resource))
                ? Optional.empty()
                : stored.stream()
                        .flatMap(each -> ReportedReadiness.parseTime(each.getLastTransitionTime()).stream())
                        .max(Comparator.naturalOrder());
    }

    /** Returns when the resource stopped being ready, if its status says so for the current generation. */
    public Optional<Instant> notReadySince(HasMetadata resource) {
        return storedConditions(resource).stream()
                .filter(each -> isReadyCondition(each)
                        && "False".equals(each.getStatus())
                        && Objects.equals(each.getObservedGeneration(), generationOf(resource)))
                .findFirst()
                .flatMap(each -> ReportedReadiness.parseTime(each.getLastTransitionTime()));
    }

    /** Like {@link #isReady(HasMetadata)}, but allows for the generation that a deletion adds. */
    public boolean wasReadyWhenDeleted(HasMetadata resource) {
        return resource.isMarkedForDeletion() && isReady(resource, 1);
    }

    private boolean isReady(HasMetadata resource, int generationsAgo) {
        Long generation = generationOf(resource) - generationsAgo;
        return storedConditions(resource).stream()
                .anyMatch(each -> isReadyCondition(each)
                        && "True".equals(each.getStatus())
                        && generation.equals(each.getObservedGeneration()));
    }

    static long generationOf(HasMetadata resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
    }

    ObjectNode currentStatus(HasMetadata resource) {
        if (Unreadable.findMarker(resource).map(Unreadable::status).orElse(null) instanceof ObjectNode stored) {
            return stored.deepCopy();
        }
        Object status = resource instanceof CustomResource<?, ?> custom ? custom.getStatus() : null;
        ObjectNode existing =
                status == null ? JsonNodeFactory.instance.objectNode() : (ObjectNode) api.valueTree(status);
        if (resource.getMetadata() instanceof ObservedMeta observed) {
            if (!observed.conditions().isEmpty()) {
                existing.set("conditions", api.valueTree(observed.conditions()));
            }
            if (observed.observedGeneration() != null) {
                existing.put("observedGeneration", observed.observedGeneration());
            }
        }
        return existing;
    }

    private List<Condition> storedConditions(ObjectNode status) {
        List<Condition> conditions = new ArrayList<>();
        for (JsonNode each : status.path("conditions")) {
            conditions.add(api.value(each, Condition.class));
        }
        return conditions;
    }
}
