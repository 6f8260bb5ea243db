package io.davit.registry.subresource;

import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Reason;
import io.davit.model.meta.Meta;
import io.davit.model.selector.LabelSelector;
import io.davit.registry.admission.AdmissionChain;
import io.davit.registry.admission.Attributes;
import io.davit.registry.admission.Operation;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Catalog;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Deleter;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.StrictDecoding;
import io.davit.registry.write.WriteOptions;
import io.davit.registry.write.Writer;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code eviction} subresource, which deletes a pod if its PodDisruptionBudget allows it.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/">API-initiated eviction</a>
 */
public final class EvictionSubresource {

    private static final GroupVersionKind KIND = new GroupVersionKind("policy", "v1", "Eviction");
    private static final GroupVersionResource PDBS_RESOURCE =
            new GroupVersionResource("policy", "v1", "poddisruptionbudgets");
    private static final String PDB_VIOLATION_MESSAGE =
            "Cannot evict pod as it would violate the pod's disruption budget.";
    private static final String IGNORE_READ_ERROR_FIELD = "ignoreStoreReadErrorWithClusterBreakingPotential";
    private static final Set<String> PDB_EXEMPT_PHASES = Set.of("Succeeded", "Failed", "Pending");

    private final AdmissionChain admissionChain;
    private final Writer writer;
    private final Writer writerWithoutAdmission;
    private final Deleter deleterWithoutAdmission;
    private final Catalog catalog;
    private final Clock clock;

    /**
     * @param admissionChain runs on the Eviction instead of the pod
     */
    public EvictionSubresource(
            AdmissionChain admissionChain, Writer writer, Deleter deleter, Catalog catalog, Clock clock) {
        this.admissionChain = admissionChain;
        this.writer = writer;
        this.writerWithoutAdmission = writer.withoutAdmission();
        this.deleterWithoutAdmission = deleter.withoutAdmission();
        this.catalog = catalog;
        this.clock = clock;
    }

    /** Evicts a pod, or fails with 429. */
    public void evict(ResourceTarget pod, Body body, WriteOptions options) {
        var decoded = body.decode(requireCodec());
        StrictDecoding.reportErrors(
                KIND, new Decoded(decoded.object(), decoded.warnings(), decoded.strictErrorMessage()), options);
        ObjectNode eviction = decoded.object();
        BodyNamespace.requireMatchesUrl(pod, eviction);
        Attributes attributes = options.attributes(Operation.CREATE, pod, eviction, null);
        admissionChain.admit(attributes);
        if (!Meta.of(eviction).name().equals(pod.name())) {
            throw ApiException.badRequest("name in URL does not match name in Eviction object");
        }
        admissionChain.validate(attributes);
        JsonNode requested = eviction.path("deleteOptions");
        validateDeleteOptions(requested);
        boolean dryRun = options.dryRun() || requested.path("dryRun").size() > 0;
        WriteOptions deleteOptions = options.withoutFieldManager().dryRun(dryRun);
        ResourceTarget main = ResourceTarget.of(pod.servedVersion(), pod.namespace(), pod.name());
        CachedObject cached = main.servedVersion().storage().cache().get(main.key());
        if (cached == null) {
            throw ApiException.notFound(pod.groupResource(), pod.name());
        }
        ObjectNode existing = cached.tree();
        toDeleteRequest(requested)
                .precondition()
                .check(existing, pod.servedVersion().definition().kind(), pod.name());
        if (!canIgnoreBudget(existing)) {
            checkAndDecrementBudget(main, existing, deleteOptions);
        }
        if (!dryRun) {
            ResourceTarget status = new ResourceTarget(main.servedVersion(), main.namespace(), main.name(), "status");
            writerWithoutAdmission.update(
                    status,
                    now -> Decoded.withoutErrors(withDisruptionTarget(now)),
                    Precondition.NONE,
                    false,
                    deleteOptions);
        }
        deleterWithoutAdmission.delete(main, toDeleteRequest(requested), deleteOptions);
    }

    /** Terminated, pending and terminating pods do not count as disruptions. */
    private static boolean canIgnoreBudget(ObjectNode pod) {
        return Meta.of(pod).isTerminating()
                || PDB_EXEMPT_PHASES.contains(pod.path("status").path("phase").asString(""));
    }

    private void checkAndDecrementBudget(ResourceTarget pod, ObjectNode existing, WriteOptions options) {
        ServedVersion budgets = catalog.find(PDBS_RESOURCE);
        if (budgets == null) {
            return;
        }
        List<CachedObject> matching = new ArrayList<>();
        for (CachedObject budget : budgets.storage()
                .cache()
                .list(budgets.storage().keyPrefix(pod.namespace()))
                .objects()) {
            LabelSelector selector = LabelSelector.of(budget.tree().path("spec").get("selector"));
            if (selector.matches(Meta.of(existing).labels())) {
                matching.add(budget);
            }
        }
        if (matching.size() > 1) {
            throw ApiException.badRequest(
                    "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.");
        }
        if (matching.isEmpty()) {
            return;
        }
        String name = matching.getFirst().name();
        ResourceTarget budget = new ResourceTarget(budgets, pod.namespace(), name, "status");
        if (isUnhealthy(existing)
                && allowsEvictingUnhealthyPods(matching.getFirst().tree())) {
            return;
        }
        writer.update(
                budget,
                now -> Decoded.withoutErrors(recordDisruption(now, pod.name())),
                Precondition.NONE,
                false,
                options);
    }

    private static boolean isUnhealthy(ObjectNode pod) {
        for (JsonNode condition : pod.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return !condition.path("status").asString("").equals("True");
            }
        }
        return true;
    }

    /** Unhealthy pods may be evicted under the {@code AlwaysAllow} policy, or if enough other pods are healthy. */
    private static boolean allowsEvictingUnhealthyPods(ObjectNode budget) {
        if (budget.path("spec").path("unhealthyPodEvictionPolicy").asString("").equals("AlwaysAllow")) {
            return true;
        }
        JsonNode status = budget.path("status");
        int desired = status.path("desiredHealthy").asInt(0);
        return desired > 0 && status.path("currentHealthy").asInt(0) >= desired;
    }

    /** Records the disruption in the budget's status and decrements {@code disruptionsAllowed}. */
    private ObjectNode recordDisruption(ObjectNode budget, String pod) {
        String name = Meta.of(budget).name();
        JsonNode before = budget.path("status");
        if (before.path("observedGeneration").asLong(0) < Meta.of(budget).generation()) {
            throw pdbViolationError("The disruption budget " + name + " is still being processed by the server.", 10);
        }
        int allowed = before.path("disruptionsAllowed").asInt(0);
        if (allowed <= 0) {
            throw pdbViolationError(
                    "The disruption budget " + name + " needs "
                            + before.path("desiredHealthy").asInt(0) + " healthy pods and has "
                            + before.path("currentHealthy").asInt(0) + " currently",
                    0);
        }
        ObjectNode status = budget.get("status") instanceof ObjectNode existing ? existing : budget.putObject("status");
        status.put("disruptionsAllowed", allowed - 1);
        ObjectNode disrupted =
                status.get("disruptedPods") instanceof ObjectNode current ? current : status.putObject("disruptedPods");
        disrupted.put(pod, currentTimestamp());
        if (allowed == 1) {
            ArrayNode conditions = status.putArray("conditions");
            conditions
                    .addObject()
                    .put("type", "DisruptionAllowed")
                    .put("status", "False")
                    .put("observedGeneration", before.path("observedGeneration").asLong(0))
                    .put("lastTransitionTime", currentTimestamp())
                    .put("reason", "InsufficientPods")
                    .put("message", "");
        }
        return budget;
    }

    private ObjectNode withDisruptionTarget(ObjectNode pod) {
        ObjectNode status = pod.get("status") instanceof ObjectNode existing ? existing : pod.putObject("status");
        ArrayNode conditions =
                status.get("conditions") instanceof ArrayNode current ? current : status.putArray("conditions");
        ObjectNode condition = conditions
                .valueStream()
                .filter(each -> each.path("type").asString("").equals("DisruptionTarget"))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> conditions.addObject().put("type", "DisruptionTarget"));
        if (!condition.path("status").asString("").equals("True")) {
            condition.put("status", "True").put("lastTransitionTime", currentTimestamp());
        }
        condition.put("reason", "EvictionByEvictionAPI").put("message", "Eviction API: evicting");
        return pod;
    }

    private static void validateDeleteOptions(JsonNode options) {
        FieldErrors errors = new FieldErrors();
        if (options.path(IGNORE_READ_ERROR_FIELD).asBoolean(false)) {
            errors.invalid(
                    FieldPath.of("deleteOptions", IGNORE_READ_ERROR_FIELD),
                    true,
                    "can not be set for pod eviction, try after removing the option");
        }
        DeleteRequest.validatePropagation(propagationPolicy(options), options.hasNonNull("orphanDependents"), errors);
        for (JsonNode mode : options.path("dryRun")) {
            if (!mode.asString("").equals("All")) {
                errors.notSupported(FieldPath.of("dryRun"), mode.asString(""), List.of("All"));
            }
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("meta.k8s.io", "DeleteOptions", "", errors.causes());
        }
    }

    private static @Nullable String propagationPolicy(JsonNode options) {
        return options.hasNonNull("propagationPolicy")
                ? options.path("propagationPolicy").asString("")
                : null;
    }

    private static DeleteRequest toDeleteRequest(JsonNode requested) {
        JsonNode grace = requested.path("gracePeriodSeconds");
        String policy = requested.path("orphanDependents").asBoolean(false) ? "Orphan" : propagationPolicy(requested);
        JsonNode preconditions = requested.path("preconditions");
        return new DeleteRequest(
                grace.isNumber() ? grace.longValue() : null,
                policy == null ? null : DeleteRequest.Propagation.valueOf(policy.toUpperCase(Locale.ROOT)),
                new Precondition(
                        preconditions.path("uid").asString(""),
                        preconditions.path("resourceVersion").asString("")));
    }

    private static ApiException pdbViolationError(String reason, int retryAfter) {
        Details details = Details.NONE
                .withCauses(List.of(new Cause("DisruptionBudget", reason, "")))
                .withRetryAfter(retryAfter);
        return new ApiException(Reason.TOO_MANY_REQUESTS, PDB_VIOLATION_MESSAGE, details);
    }

    private String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static KindCodec requireCodec() {
        KindCodec codec = KindCodec.forKind(KIND);
        if (codec == null) {
            throw new IllegalStateException("no types for " + KIND);
        }
        return codec;
    }
}
