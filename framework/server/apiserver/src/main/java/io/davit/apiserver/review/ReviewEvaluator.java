package io.davit.apiserver.review;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.Rule;
import io.davit.registry.request.Caller;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Evaluates the reviews of {@code authentication.k8s.io} and {@code authorization.k8s.io}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access">Checking
 *     API access</a>
 */
public final class ReviewEvaluator {

    private static final String AUTHORIZATION_GROUP = "authorization.k8s.io";
    private static final Set<String> REVIEW_API_GROUPS = Set.of("authentication.k8s.io", AUTHORIZATION_GROUP);
    private static final FieldPath SPEC_PATH = FieldPath.of("spec");

    /** The metadata fields that the server sets on a review that was sent without metadata. */
    private static final Set<String> SERVER_SET_METADATA_FIELDS = Set.of("namespace", "managedFields");

    private final TokenReviewer tokenReviewer;
    private final Authorizer authorizer;
    private final Clock clock;

    public ReviewEvaluator(TokenReviewer tokenReviewer, Authorizer authorizer, Clock clock) {
        this.tokenReviewer = tokenReviewer;
        this.authorizer = authorizer;
        this.clock = clock;
    }

    /** Whether objects of the resource are reviews. */
    public static boolean isReview(ResourceDefinition definition) {
        return REVIEW_API_GROUPS.contains(definition.kind().group());
    }

    /**
     * Evaluates a review and returns it with its status.
     *
     * @param review the decoded and normalized request body
     * @param namespace the namespace in the path, or empty
     */
    public ObjectNode evaluate(ObjectNode review, Caller caller, String namespace) {
        String kind = review.path("kind").asString("");
        JsonNode spec = review.path("spec");
        return switch (kind) {
            case "SelfSubjectReview" -> evaluateSelfSubjectReview(review, caller);
            case "TokenReview" -> review.set("status", evaluateTokenReview(spec));
            case "SelfSubjectAccessReview" -> {
                validateReview(review, false, null);
                yield review.set("status", evaluateAccessReview(spec, caller));
            }
            case "SubjectAccessReview" -> {
                validateReview(review, true, null);
                yield review.set("status", evaluateAccessReview(spec, toCaller(spec)));
            }
            case "LocalSubjectAccessReview" -> {
                validateReview(review, true, namespace);
                yield review.set("status", evaluateAccessReview(spec, toCaller(spec)));
            }
            case "SelfSubjectRulesReview" -> evaluateRulesReview(review, spec, caller);
            default -> throw new IllegalArgumentException(kind + " is not a review kind");
        };
    }

    private ObjectNode evaluateSelfSubjectReview(ObjectNode review, Caller caller) {
        ObjectNode response = Json.object();
        response.set("kind", review.path("kind"));
        response.set("apiVersion", review.path("apiVersion"));
        response.putObject("metadata")
                .put(
                        "creationTimestamp",
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
        response.putObject("status").set("userInfo", toUserInfo(caller));
        return response;
    }

    private ObjectNode evaluateTokenReview(JsonNode spec) {
        String token = spec.path("token").asString("");
        if (token.isEmpty()) {
            throw ApiException.badRequest("token is required for TokenReview in authentication");
        }
        List<String> errors = new ArrayList<>(List.of("invalid bearer token"));
        TokenReviewer.TokenUser tokenUser = tokenReviewer.review(token, toStrings(spec.path("audiences")), errors::add);
        if (tokenUser == null) {
            ObjectNode status = Json.object();
            status.putObject("user");
            return status.put("error", errors.size() == 1 ? errors.getFirst() : errors.toString());
        }
        ObjectNode status = Json.object().put("authenticated", true);
        status.set("user", toUserInfo(tokenUser.caller()));
        putStringsIfNotEmpty(status, "audiences", tokenUser.audiences());
        return status;
    }

    private ObjectNode evaluateRulesReview(ObjectNode review, JsonNode spec, Caller caller) {
        String namespace = stringField(spec, "namespace");
        if (namespace.isEmpty()) {
            throw ApiException.badRequest("no namespace on request");
        }
        Rights permissions = authorizer.rights(caller, namespace);
        ObjectNode status = Json.object();
        ArrayNode resources = status.putArray("resourceRules");
        ArrayNode paths = status.putArray("nonResourceRules");
        for (Rule rule : permissions.rules()) {
            if (!rule.resources().isEmpty()) {
                ObjectNode json = resources.addObject();
                putStringsIfNotEmpty(json, "verbs", rule.verbs());
                putStringsIfNotEmpty(json, "apiGroups", rule.groups());
                putStringsIfNotEmpty(json, "resources", rule.resources());
                putStringsIfNotEmpty(json, "resourceNames", rule.names());
            }
            if (!rule.paths().isEmpty()) {
                ObjectNode json = paths.addObject();
                putStringsIfNotEmpty(json, "verbs", rule.verbs());
                putStringsIfNotEmpty(json, "nonResourceURLs", rule.paths());
            }
        }
        status.put("incomplete", !permissions.complete());
        if (!permissions.problem().isEmpty()) {
            status.put("evaluationError", permissions.problem());
        }
        review.set("spec", Json.object());
        return review.set("status", status);
    }

    private static void putStringsIfNotEmpty(ObjectNode into, String field, List<String> values) {
        if (!values.isEmpty()) {
            ArrayNode list = into.putArray(field);
            values.forEach(list::add);
        }
    }

    private ObjectNode evaluateAccessReview(JsonNode spec, Caller subject) {
        Decision decision = authorizer.decide(subject, toAction(spec));
        ObjectNode status = Json.object().put("allowed", decision.allowed());
        String reason = decision.reason();
        if (!reason.isEmpty()) {
            status.put("reason", reason);
        }
        String problem =
                decision instanceof Decision.Deny denied && !denied.failure().isEmpty()
                        ? denied.failure()
                        : ReviewSelectors.evaluationError(spec.path("resourceAttributes"));
        return problem.isEmpty() ? status : status.put("evaluationError", problem);
    }

    private static Action toAction(JsonNode spec) {
        JsonNode path = spec.path("nonResourceAttributes");
        if (path.isObject()) {
            return new Action.OnPath(stringField(path, "verb"), stringField(path, "path"));
        }
        JsonNode resource = spec.path("resourceAttributes");
        return new Action.OnResource(
                stringField(resource, "verb"),
                stringField(resource, "group"),
                stringField(resource, "resource"),
                stringField(resource, "subresource"),
                stringField(resource, "namespace"),
                stringField(resource, "name"),
                stringField(resource, "version"),
                "",
                "");
    }

    private static Caller toCaller(JsonNode spec) {
        return new Caller(
                stringField(spec, "user"), stringField(spec, "uid"), toStrings(spec.path("groups")), Map.of());
    }

    /**
     * @param namespace the namespace that a local review is restricted to; null for other reviews
     */
    private static void validateReview(ObjectNode review, boolean hasSubject, @Nullable String namespace) {
        FieldErrors errors = new FieldErrors();
        JsonNode spec = review.path("spec");
        JsonNode resource = spec.path("resourceAttributes");
        JsonNode path = spec.path("nonResourceAttributes");
        if (resource.isObject() && path.isObject()) {
            errors.invalid(
                    SPEC_PATH.child("nonResourceAttributes"),
                    nonResourceAttributesForError(path),
                    "cannot be specified in combination with resourceAttributes");
        } else if (!resource.isObject() && !path.isObject()) {
            errors.invalid(
                    SPEC_PATH.child("resourceAttributes"),
                    null,
                    "exactly one of nonResourceAttributes or resourceAttributes must be specified");
        }
        if (hasSubject
                && stringField(spec, "user").isEmpty()
                && toStrings(spec.path("groups")).isEmpty()) {
            errors.invalid(SPEC_PATH.child("user"), "", "at least one of user or group must be specified");
        }
        ReviewSelectors.validate(resource, errors);
        if (review.path("metadata").properties().stream()
                .anyMatch(each -> !SERVER_SET_METADATA_FIELDS.contains(each.getKey())
                        && !each.getValue().isNull())) {
            errors.invalid(
                    FieldPath.of("metadata"),
                    review.path("metadata"),
                    namespace == null ? "must be empty" : "must be empty except for namespace");
        }
        if (namespace != null
                && resource.isObject()
                && !stringField(resource, "namespace").equals(namespace)) {
            errors.invalid(
                    SPEC_PATH.child("resourceAttributes", "namespace"),
                    stringField(resource, "namespace"),
                    "must match metadata.namespace");
        }
        if (namespace != null && path.isObject()) {
            errors.invalid(
                    SPEC_PATH.child("nonResourceAttributes"),
                    nonResourceAttributesForError(path),
                    "disallowed on this kind of request");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(AUTHORIZATION_GROUP, "", "", errors.causes());
        }
    }

    private static ObjectNode nonResourceAttributesForError(JsonNode path) {
        return Json.object().put("Path", stringField(path, "path")).put("Verb", stringField(path, "verb"));
    }

    private static ObjectNode toUserInfo(Caller caller) {
        ObjectNode user = Json.object().put("username", caller.name());
        if (!caller.uid().isEmpty()) {
            user.put("uid", caller.uid());
        }
        putStringsIfNotEmpty(user, "groups", caller.groups());
        if (!caller.extra().isEmpty()) {
            ObjectNode extra = user.putObject("extra");
            caller.extra().forEach((key, values) -> putStringsIfNotEmpty(extra, key, values));
        }
        return user;
    }

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
    }

    private static List<String> toStrings(JsonNode list) {
        List<String> strings = new ArrayList<>();
        list.forEach(item -> strings.add(item.asString("")));
        return strings;
    }
}
