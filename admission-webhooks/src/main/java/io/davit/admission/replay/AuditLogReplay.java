package io.davit.admission.replay;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.known.KnownObjects;
import io.davit.admission.known.RequiredObjects;
import io.davit.admission.manifest.Manifest;
import io.davit.admission.verdict.AdmissionScope;
import io.davit.admission.verdict.DenyAllAuthorizer;
import io.davit.admission.verdict.PolicySet;
import io.davit.admission.verdict.Result;
import io.davit.admission.verdict.ReviewedRequest;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.meta.Meta;
import io.davit.policy.MatchConstraints;
import io.davit.policy.PoliciesByResource;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Evaluates policies against the writes in an audit log. Events must be passed in chronological order.
 *
 * <p>An audit log has no old objects, so an update is compared with the object's previous write in the log. If there is
 * none, it is evaluated as a create.
 */
public final class AuditLogReplay {

    /** The audit event fields that the replay reads. */
    public static final Set<String> AUDIT_EVENT_FIELDS = Set.of(
            "stage",
            "verb",
            "requestURI",
            "stageTimestamp",
            "user",
            "impersonatedUser",
            "objectRef",
            "responseStatus",
            "requestObject",
            "responseObject");

    private static final Map<String, String> OPERATIONS_BY_VERB =
            Map.of("create", "CREATE", "update", "UPDATE", "patch", "UPDATE", "delete", "DELETE");

    private final PolicySet policies;
    private final AdmissionScope scope;
    private final PoliciesByResource<MatchConstraints> constraintsByResource;
    private final Set<GroupVersionKind> lookedUpKinds;
    private final Instant since;
    private final KnownObjects knownObjects = new KnownObjects();
    private final LastStateCache lastStates = new LastStateCache();
    private final DenialSummary denialSummary;

    /**
     * @param since earlier writes are used only as old objects
     */
    public AuditLogReplay(PolicySet policies, AdmissionScope scope, Instant since) {
        this.policies = policies;
        this.scope = scope;
        this.constraintsByResource = new PoliciesByResource<>(
                List.copyOf(policies.validatingConstraints().values()), each -> each);
        this.lookedUpKinds = Stream.concat(policies.requiredObjects().stream(), policies.optionalObjects().stream())
                .map(RequiredObjects::kind)
                .collect(Collectors.toSet());
        this.since = since;
        this.denialSummary = new DenialSummary(policies.validatingConstraints().keySet());
    }

    public DenialSummary summary() {
        return denialSummary;
    }

    public void replayEvent(ObjectNode event) {
        String operation = OPERATIONS_BY_VERB.get(event.path("verb").asString(""));
        if (operation == null || !wasPersisted(event)) {
            return;
        }
        JsonNode reference = event.path("objectRef");
        GroupVersionResource resource = new GroupVersionResource(
                reference.path("apiGroup").asString(""),
                reference.path("apiVersion").asString(""),
                reference.path("resource").asString(""));
        String subresource = reference.path("subresource").asString("");
        ObjectNode written = extractWrittenObject(event, operation);
        String key =
                resource.groupResource() + "/" + reference.path("namespace").asString("") + "/"
                        + (written == null
                                ? reference.path("name").asString("")
                                : Meta.of(written).name());
        boolean deleted = operation.equals("DELETE");
        if (!constraintsByResource.candidatesFor(resource.groupResource()).isEmpty()) {
            ObjectNode old = operation.equals("CREATE") ? null : lastStates.get(key);
            ObjectNode subject = deleted && old != null ? old : written;
            if (isRecent(event)) {
                if (subject != null) {
                    evaluate(
                            event,
                            ReviewedRequest.identifyingFields(resource, subject).put("subResource", subresource),
                            operation,
                            subject,
                            old);
                } else if (!deleted && subresource.isEmpty()) {
                    denialSummary.countWriteWithoutObject();
                }
            }
            recordState(key, written, deleted, subresource);
        }
        if (written != null && lookedUpKinds.contains(Manifest.kindOf(written))) {
            if (deleted) {
                knownObjects.remove(written);
            } else {
                knownObjects.put(written);
            }
        }
    }

    private static boolean wasPersisted(ObjectNode event) {
        return event.path("stage").asString("").equals("ResponseComplete")
                && event.at("/responseStatus/code").asInt(0) / 100 == 2
                && !event.path("requestURI").asString("").contains("dryRun=");
    }

    private boolean isRecent(ObjectNode event) {
        try {
            return !Instant.parse(event.path("stageTimestamp").asString("")).isBefore(since);
        } catch (DateTimeParseException e) {
            return true;
        }
    }

    /**
     * Returns the response object if it was logged, or else the defaulted request object. A patch alone yields none.
     */
    private static @Nullable ObjectNode extractWrittenObject(ObjectNode event, String operation) {
        if (event.get("responseObject") instanceof ObjectNode response
                && response.at("/metadata/name").isString()) {
            return response;
        }
        if (operation.equals("DELETE")
                || event.path("verb").asString("").equals("patch")
                || !(event.get("requestObject") instanceof ObjectNode sent)) {
            return null;
        }
        try {
            ObjectNode object = CheckableKind.of(Manifest.kindOf(sent))
                    .map(kind -> kind.withDefaults(sent))
                    .orElse(sent);
            String namespace = event.at("/objectRef/namespace").asString("");
            if (!namespace.isEmpty() && !Manifest.kindOf(object).equals(KnownObjects.NAMESPACE)) {
                Meta.of(object).namespace(namespace);
            }
            return object;
        } catch (ApiException e) {
            return null;
        }
    }

    private void evaluate(
            ObjectNode event, ObjectNode request, String operation, ObjectNode object, @Nullable ObjectNode old) {
        boolean oldObjectMissing = operation.equals("UPDATE") && old == null;
        if (oldObjectMissing && !request.path("subResource").asString("").isEmpty()) {
            return;
        }
        // Server-side apply creates a missing object.
        boolean created = event.at("/responseStatus/code").asInt(0) == HttpURLConnection.HTTP_CREATED;
        JsonNode user = event.has("impersonatedUser") ? event.path("impersonatedUser") : event.path("user");
        request.put("operation", oldObjectMissing ? "CREATE" : operation).set("userInfo", user);
        if (operation.equals("DELETE")) {
            request.set("oldObject", object);
        } else {
            request.set("object", object).set("oldObject", old);
        }
        ReviewedRequest reviewed =
                new ReviewedRequest(request, knownObjects::namespace, any -> new DenyAllAuthorizer());
        List<Result> results = scope.includes(reviewed) ? policies.validate(reviewed, knownObjects) : List.of();
        denialSummary.recordResults(object, user.path("username").asString(""), results, oldObjectMissing && !created);
    }

    /**
     * Records the object's state, except for subresources such as scale and binding, whose response is not the object.
     */
    private void recordState(String key, @Nullable ObjectNode written, boolean deleted, String subresource) {
        if (written != null
                && !deleted
                && (subresource.isEmpty()
                        || written.at("/metadata/managedFields").isArray())) {
            lastStates.put(key, written);
        } else if (subresource.isEmpty()
                && (written == null || !Meta.of(written).isTerminating())) {
            lastStates.remove(key);
        }
    }
}
