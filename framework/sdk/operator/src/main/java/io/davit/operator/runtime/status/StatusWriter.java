package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.plan.StatusClass;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.StatusManagers;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a resource's status if it has changed. */
public final class StatusWriter<P extends HasMetadata> {

    /** The server may name only one undeclared field in each rejection. */
    private static final int MAX_APPLY_ATTEMPTS = 7;

    private static final Set<String> MANAGED_CONDITION_TYPES =
            Set.of(ResourceConditions.READY_TYPE, ResourceConditions.RECONCILING_TYPE, ResourceConditions.STALLED_TYPE);

    private final ApiClient api;
    private final ConditionPolicy policy;
    private final StatusReader reader;
    private final Kind<P> kind;
    private final String fieldManager;
    private final StatusClass statusClass;
    private final ReadableConditions readableConditions;
    private final UndeclaredFields undeclaredFields;
    private final Consumer<? super P> beforeWrite;
    private final Set<String> preservedConditionTypes;

    /** The conditions that are derived from the problems of a reconciliation. */
    private final Set<String> standardTypes = new HashSet<>(MANAGED_CONDITION_TYPES);

    private volatile boolean storesConditions;

    public StatusWriter(ApiClient api, Kind<P> kind, String manager) {
        this(api, kind, manager, resource -> {}, ConditionPolicy.NONE, Set.of());
    }

    /**
     * @param beforeWrite called with a resource whose status is about to be written
     * @param preservedConditionTypes the types of conditions that cannot be computed again. They are kept if they are not reported, and
     *     a write from a stale resource throws {@link StaleObjectException}.
     */
    public StatusWriter(
            ApiClient api,
            Kind<P> kind,
            String fieldManager,
            Consumer<? super P> beforeWrite,
            ConditionPolicy policy,
            Set<String> preservedConditionTypes) {
        this.preservedConditionTypes = preservedConditionTypes;
        this.beforeWrite = beforeWrite;
        this.policy = policy;
        this.api = api;
        this.reader = new StatusReader(api, policy);
        this.kind = kind;
        this.fieldManager = fieldManager;
        standardTypes.add(SharedReadiness.conditionType(fieldManager));
        this.undeclaredFields = new UndeclaredFields(kind.plural());
        this.statusClass = StatusClass.of(kind.type());
        this.readableConditions = new ReadableConditions(api, statusClass);
        this.storesConditions = CustomResource.class.isAssignableFrom(kind.type()) && policy.writesStandardConditions();
    }

    public StatusReader reader() {
        return reader;
    }

    public StatusClass statusClass() {
        return statusClass;
    }

    /** Converts a condition of the author's class, with all of its fields. */
    public Condition toCondition(Object reported) {
        return reported instanceof Condition condition
                ? condition
                : api.value(api.valueTree(reported), Condition.class);
    }

    /** Returns whether the resource's status persisted {@code Ready} in the last write. */
    public boolean storesConditions() {
        return storesConditions;
    }

    /**
     * Writes the result of a reconciliation. If the API server rejects the reported status, the previous one is kept
     * and {@code Ready} gives the cause.
     *
     * @param status the reported status, or null to keep the current one
     */
    public StatusWrite<P> write(
            P resource, @Nullable Object status, List<Condition> reported, List<Problem> problems, Instant now) {
        return write(resource, new StatusContent(status, reported, false, problems), now);
    }

    public StatusWrite<P> write(P resource, StatusContent content, Instant now) {
        List<Problem> rejections = new ArrayList<>();
        StatusWrite<P> write = writeAcceptedParts(resource, content, now, rejections::add);
        return new StatusWrite<>(write.updated(), rejections, write.delayed());
    }

    /** Returns whether two versions of a resource differ in what its methods report. */
    public boolean reportsDiffer(P one, P other) {
        return !reportedPartOf(one).equals(reportedPartOf(other));
    }

    private ObjectNode reportedPartOf(P resource) {
        ObjectNode status = reader.currentStatus(resource);
        if (policy.writesStandardConditions()) {
            status.remove(UndeclaredFields.OBSERVED_GENERATION_FIELD);
            if (status.get(UndeclaredFields.CONDITIONS_FIELD) instanceof ArrayNode conditions) {
                conditions.removeIf(
                        each -> standardTypes.contains(each.path("type").asText()));
            }
        }
        return status;
    }

    /** Adds a condition to the status of a ready resource, unless that has one of its type, and keeps everything else. */
    public Optional<P> addCondition(P resource, Condition added, Instant now) {
        List<Condition> stored = reader.storedConditions(resource);
        if (stored.stream().anyMatch(each -> added.getType().equals(each.getType()))) {
            return Optional.empty();
        }
        Set<String> keptTypes = new HashSet<>(findOwnTypes(resource, stored));
        keptTypes.removeAll(MANAGED_CONDITION_TYPES);
        keptTypes.remove(SharedReadiness.conditionType(fieldManager));
        Stream<Condition> kept = stored.stream().filter(each -> keptTypes.contains(each.getType()));
        return write(resource, null, Stream.concat(kept, Stream.of(added)).toList(), List.of(), now)
                .updated();
    }

    private StatusWrite<P> writeAcceptedParts(
            P resource, StatusContent content, Instant now, Consumer<Problem> failures) {
        if (!(resource instanceof CustomResource<?, ?>)) {
            return StatusWrite.skipped(false); // the status of a built-in kind is its own controller's
        }
        List<Problem> all = new ArrayList<>(content.problems());
        Consumer<String> invalid = message -> {
            Problem problem = new Problem(null, Severity.FAILED, "InvalidStatus", message);
            if (!all.contains(problem)) {
                all.add(problem);
                failures.accept(problem);
            }
        };
        List<Condition> conditions = policy.writesStandardConditions()
                ? ResourceConditions.sanitize(content.conditions(), invalid)
                : content.conditions();
        Object values = content.status();
        while (true) {
            try {
                List<Condition> stored = reader.storedConditions(resource);
                List<Condition> kept = withPreservedConditions(resource, stored, conditions);
                boolean exhaustive =
                        content.exhaustive() && all.size() == content.problems().size();
                return applyWithOtherOperators(
                        resource,
                        stored,
                        new StatusContent(
                                values,
                                kept,
                                exhaustive,
                                all,
                                content.warnings(),
                                content.conditional(),
                                content.tolerance()),
                        now);
            } catch (KubernetesClientException | IllegalArgumentException e) {
                if (e instanceof KubernetesClientException rejection && rejection.getCode() == 404) {
                    Optional<Problem> missing = findMissingSubresourceProblem(resource);
                    if (missing.isEmpty() && !preservedConditionTypes.isEmpty()) {
                        throw new StaleObjectException(Kind.describe(resource));
                    }
                    missing.ifPresent(failures);
                    return StatusWrite.skipped(false);
                }
                if (e instanceof KubernetesClientException conflict
                        && conflict.getCode() == 409
                        && needsPrecondition(resource, content)) {
                    throw new StaleObjectException(Kind.describe(resource));
                }
                boolean isInvalid = !(e instanceof KubernetesClientException rejected) || ApiClient.isInvalid(rejected);
                if (!isInvalid || (values == null && conditions.stream().allMatch(this::isPreservedCondition))) {
                    throw e;
                }
                invalid.accept("the reported status was rejected: " + e.getMessage());
                if (values == null) {
                    conditions = conditions.stream()
                            .filter(this::isPreservedCondition)
                            .toList();
                }
                values = null;
            }
        }
    }

    private boolean isPreservedCondition(Condition condition) {
        return preservedConditionTypes.contains(String.valueOf(condition.getType()));
    }

    private List<Condition> withPreservedConditions(P resource, List<Condition> stored, List<Condition> reported) {
        Set<String> retainedTypes = policy.retainedTypes(stored, StatusManagers.of(resource));
        Stream<Condition> retained = stored.stream()
                .filter(each -> (isPreservedCondition(each) || retainedTypes.contains(String.valueOf(each.getType())))
                        && reported.stream().noneMatch(other -> other.getType().equals(each.getType())));
        return Stream.concat(retained, reported.stream()).toList();
    }

    /** Empty if the status was not found because the resource was deleted meanwhile. */
    private Optional<Problem> findMissingSubresourceProblem(P resource) {
        ObjectMeta meta = resource.getMetadata();
        if (UncachedMetadataReader.fetch(api, kind, meta.getNamespace(), meta.getName())
                .filter(live -> live.getUid().equals(meta.getUid()))
                .isEmpty()) {
            return Optional.empty();
        }
        storesConditions = false;
        return Optional.of(new Problem(
                null,
                Severity.FAILED,
                "NoStatusSubresource",
                "the status cannot be written: the CRD of %s has no status subresource; add 'subresources: {status: {}}' to its version"
                        .formatted(kind.plural())));
    }

    /** Returns whether another operator also reports on the readiness of the resource. */
    public boolean sharesReadiness(P resource) {
        return policy.sharesReadiness(StatusManagers.of(resource));
    }

    private boolean needsPrecondition(P resource, StatusContent content) {
        return content.conditional() || !preservedConditionTypes.isEmpty() || sharesReadiness(resource);
    }

    /**
     * Removes the operator's verdict from a resource that it no longer manages, and returns the response if there was one.
     *
     * @param standardFields whether to remove the standard conditions and {@code observedGeneration} too, which would go stale
     */
    public Optional<P> withdraw(P resource, boolean standardFields) {
        StatusManagers managers = StatusManagers.of(resource);
        List<Condition> stored = reader.storedConditions(resource);
        Set<String> types = new HashSet<>(Set.of(SharedReadiness.conditionType(fieldManager)));
        if (!standardFields || policy.sharesReadiness(managers)) {
            return removeConditions(resource, types);
        }
        types.addAll(ResourceConditions.findOwnTypes(
                stored,
                type -> !managers.hasOtherThan(fieldManager)
                        || managers.appliersOf(type).toList().equals(List.of(fieldManager))));
        List<Condition> remaining = stored.stream()
                .filter(each -> !types.contains(String.valueOf(each.getType())))
                .toList();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        if (remaining.size() < stored.size()) {
            patch.set(UndeclaredFields.CONDITIONS_FIELD, api.valueTree(remaining.isEmpty() ? null : remaining));
        }
        if (resource.getMetadata() instanceof ObservedMeta meta && meta.observedGeneration() != null) {
            patch.putNull(UndeclaredFields.OBSERVED_GENERATION_FIELD); // the status class does not declare it
        }
        return patch.isEmpty()
                ? Optional.empty()
                : Optional.of(ConditionPatch.merge(api, kind, resource, patch, fieldManager));
    }

    /** Replaces the conditions of exactly this version of the resource, and returns the response if they differ. */
    public Optional<P> replaceConditions(P resource, List<Condition> conditions) {
        return conditions.equals(reader.storedConditions(resource))
                ? Optional.empty()
                : Optional.of(ConditionPatch.replace(api, kind, resource, conditions, fieldManager));
    }

    private Optional<P> removeConditions(P resource, Set<String> types) {
        List<Condition> remaining = new ArrayList<>(reader.storedConditions(resource));
        return remaining.removeIf(each -> types.contains(String.valueOf(each.getType())))
                ? Optional.of(ConditionPatch.replace(api, kind, resource, remaining, fieldManager))
                : Optional.empty();
    }

    private StatusWrite<P> applyWithOtherOperators(
            P resource, List<Condition> stored, StatusContent content, Instant now) {
        StatusManagers managers = StatusManagers.of(resource);
        if (!policy.sharesReadiness(managers)) {
            return applyIfChanged(resource, stored, content, now);
        }
        long generation = StatusReader.generationOf(resource);
        Condition verdict = SharedReadiness.verdict(fieldManager, content.problems(), generation);
        List<Condition> others = SharedReadiness.verdictsOfOthers(fieldManager, stored, managers);
        StatusContent shared = content.with(
                Stream.concat(content.conditions().stream(), Stream.of(verdict)).toList(),
                others.isEmpty() ? content.problems() : SharedReadiness.combine(verdict, others, generation));
        return applyIfChanged(resource, stored, shared, now);
    }

    /** An apply would leave a condition that another manager owns, or be rejected for leaving a part of it. */
    private P withoutObsoleteConditions(P resource, ObjectNode desired) {
        if (!policy.writesStandardConditions()
                || !StatusManagers.of(resource).hasOtherThan(fieldManager)
                || !desired.has(UndeclaredFields.CONDITIONS_FIELD)) {
            return resource;
        }
        Set<String> obsolete = new HashSet<>(MANAGED_CONDITION_TYPES);
        obsolete.addAll(findOwnTypes(resource, reader.storedConditions(resource)));
        desired.path(UndeclaredFields.CONDITIONS_FIELD)
                .forEach(each -> obsolete.remove(each.path("type").asText()));
        return removeConditions(resource, obsolete).orElse(resource);
    }

    /** Returns the types of the conditions that this operator has written, and that no other applies. */
    private List<String> findOwnTypes(P resource, List<Condition> stored) {
        StatusManagers managers = StatusManagers.of(resource);
        return stored.stream()
                .filter(each ->
                        managers.applies(fieldManager, each.getType()) || UpdatePending.isWrittenByRuntime(each))
                .map(Condition::getType)
                .filter(type -> managers.appliersOf(type).allMatch(fieldManager::equals))
                .toList();
    }

    /** Adds the conditions and {@code observedGeneration}, and returns the types of the conditions that the operator manages. */
    private Set<String> complete(
            ObjectNode desired, P resource, List<Condition> stored, StatusContent content, Instant now) {
        long generation = StatusReader.generationOf(resource);
        Set<String> managedTypes = new HashSet<>();
        if (policy.writesStandardConditions()) {
            List<Condition> conditions = ResourceConditions.compute(content, stored, generation, now);
            desired.put(UndeclaredFields.OBSERVED_GENERATION_FIELD, generation);
            desired.set(UndeclaredFields.CONDITIONS_FIELD, api.valueTree(readableConditions.filter(conditions)));
            managedTypes.addAll(MANAGED_CONDITION_TYPES);
            // It can end while nothing else in the status changes.
            if (!StatusManagers.of(resource).hasOtherThan(fieldManager)
                    || findOwnTypes(resource, stored).contains(UpdatePending.TYPE)) {
                managedTypes.add(UpdatePending.TYPE);
            }
        } else {
            StatusManagers managers = StatusManagers.of(resource);
            List<Condition> own = stored.stream()
                    .filter(each -> managers.appliersOf(each.getType()).noneMatch(policy::isForeign))
                    .toList();
            new StatusContract(api, statusClass).complete(desired, content, own, generation, now);
            own.forEach(each -> managedTypes.add(each.getType()));
        }
        desired.path(UndeclaredFields.CONDITIONS_FIELD)
                .forEach(each -> managedTypes.add(each.path("type").asText()));
        return managedTypes;
    }

    /** @throws IllegalArgumentException if the resource's class could not read what its methods have reported */
    private void requireReadable(ObjectNode desired, StatusContent content) {
        if (content.status() != null
                || (!policy.writesStandardConditions() && !content.conditions().isEmpty())) {
            api.value(desired, statusClass.type());
        }
    }

    private StatusWrite<P> applyIfChanged(P resource, List<Condition> stored, StatusContent content, Instant now) {
        ObjectNode existing = reader.currentStatus(resource);
        ObjectNode desired =
                content.status() == null ? existing.deepCopy() : (ObjectNode) api.valueTree(content.status());
        Set<String> managedTypes = complete(desired, resource, stored, content, now);
        P current = resource;
        for (int attempt = 1; ; attempt++) {
            undeclaredFields.removeFrom(desired, now);
            boolean writesReady = policy.writesStandardConditions()
                    && desired.path(UndeclaredFields.CONDITIONS_FIELD)
                            .valueStream()
                            .anyMatch(each -> each.path("type").asText().equals(ResourceConditions.READY_TYPE));
            if (!writesReady) {
                storesConditions = false;
            }
            ObjectNode wanted = normalizeForComparison(desired, managedTypes);
            ObjectNode found = normalizeForComparison(existing, managedTypes);
            boolean unchanged = wanted.equals(found);
            if (unchanged || (writesReady && content.tolerance().covers(wanted, found, standardTypes))) {
                return StatusWrite.skipped(!unchanged);
            }
            requireReadable(desired, content);
            current = withoutObsoleteConditions(current, desired);
            beforeWrite.accept(resource);
            try {
                P response = api.applyStatus(kind, buildApplyBody(current, desired, content), fieldManager);
                boolean hasConditions = !reader.storedConditions(response).isEmpty();
                storesConditions = writesReady && hasConditions;
                if (!hasConditions
                        && !desired.path(UndeclaredFields.CONDITIONS_FIELD).isEmpty()) {
                    undeclaredFields.omitField(UndeclaredFields.CONDITIONS_FIELD, now);
                }
                return new StatusWrite<>(Optional.of(withoutObsoleteConditions(response, desired)), List.of(), false);
            } catch (KubernetesClientException e) {
                if (attempt == MAX_APPLY_ATTEMPTS
                        || !undeclaredFields.recordRejectedFields(String.valueOf(e.getMessage()), now)) {
                    throw e;
                }
            }
        }
    }

    private ObjectNode buildApplyBody(P resource, ObjectNode status, StatusContent content) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        ObjectNode metadata =
                body.putObject("metadata").put("name", resource.getMetadata().getName());
        if (kind.namespaced()) {
            metadata.put("namespace", resource.getMetadata().getNamespace());
        }
        // Built-in kinds reject the write if the resource was replaced. Custom resources accept it, until the new
        // resource is reconciled.
        metadata.put("uid", resource.getMetadata().getUid());
        if (needsPrecondition(resource, content)) {
            metadata.put("resourceVersion", resource.getMetadata().getResourceVersion());
        }
        body.set("status", status);
        return body;
    }

    /** Normalizes a status for comparison, ignoring other managers' conditions and the order of the operator's own. */
    private static ObjectNode normalizeForComparison(ObjectNode status, Set<String> managedTypes) {
        ObjectNode comparable = status.deepCopy();
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        status.path("conditions")
                .valueStream()
                .filter(each -> managedTypes.contains(each.path("type").asText()))
                .sorted((one, other) ->
                        one.path("type").asText().compareTo(other.path("type").asText()))
                .forEach(list::add);
        comparable.set("conditions", list);
        return comparable;
    }
}
