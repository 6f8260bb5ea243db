package io.davit.apiserver.authorization;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.selector.FieldSelector;
import io.davit.model.selector.LabelSelector;
import io.davit.model.selector.Requirement;
import io.davit.rbac.Action;
import io.davit.rbac.User;
import io.davit.registry.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the SubjectAccessReview for authorization webhooks and their match conditions.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/#request-payloads">Request payloads</a>
 */
final class AccessReview {

    private static final String API_GROUP_PREFIX = "authorization.k8s.io/";

    private AccessReview() {}

    /** Builds the v1 {@code spec}. Empty strings are included, because match conditions may reference them. */
    static ObjectNode buildSpec(User user, Action action) {
        ObjectNode spec = Json.object().put("user", user.name());
        putStrings(spec, "groups", user.groups());
        Caller caller = user instanceof Caller authenticated
                ? authenticated
                : new Caller(user.name(), "", user.groups(), Map.of());
        spec.put("uid", caller.uid());
        ObjectNode extra = spec.putObject("extra");
        caller.extra().forEach((key, values) -> putStrings(extra, key, values));
        switch (action) {
            case Action.OnPath on ->
                spec.putObject("nonResourceAttributes").put("path", on.path()).put("verb", on.verb());
            case Action.OnResource on -> spec.set("resourceAttributes", buildResourceAttributes(on));
        }
        return spec;
    }

    private static ObjectNode buildResourceAttributes(Action.OnResource action) {
        ObjectNode resource = Json.object()
                .put("namespace", action.namespace())
                .put("verb", action.verb())
                .put("group", action.group())
                .put("version", action.version())
                .put("resource", action.resource())
                .put("subresource", action.subresource())
                .put("name", action.name());
        putSelector(resource, "fieldSelector", parseFieldRequirements(action.fieldSelector()));
        putSelector(resource, "labelSelector", parseLabelRequirements(action.labelSelector()));
        return resource;
    }

    private static void putSelector(ObjectNode resource, String name, List<ObjectNode> requirements) {
        if (!requirements.isEmpty()) {
            ArrayNode list = resource.putObject(name).putArray("requirements");
            requirements.forEach(list::add);
        }
    }

    /** Omits selectors that cannot be parsed; the request is rejected for them later. */
    private static List<ObjectNode> parseFieldRequirements(String selector) {
        try {
            return FieldSelector.parse(selector).terms().stream()
                    .map(term -> buildRequirement(term.field(), term.equal() ? "In" : "NotIn", List.of(term.value())))
                    .toList();
        } catch (ApiException unreadable) {
            return List.of();
        }
    }

    private static List<ObjectNode> parseLabelRequirements(String selector) {
        List<ObjectNode> all = new ArrayList<>();
        try {
            for (Requirement each : LabelSelector.parse(selector).requirements()) {
                String operator = switch (each.operator()) {
                    case IN, EQUALS, DOUBLE_EQUALS -> "In";
                    case NOT_IN, NOT_EQUALS -> "NotIn";
                    case EXISTS -> "Exists";
                    case DOES_NOT_EXIST -> "DoesNotExist";
                    case GREATER, LESS -> "";
                };
                if (!operator.isEmpty()) {
                    all.add(buildRequirement(each.key(), operator, each.values()));
                }
            }
            return all;
        } catch (ApiException unreadable) {
            return List.of();
        }
    }

    private static ObjectNode buildRequirement(String key, String operator, List<String> values) {
        ObjectNode requirement = Json.object().put("key", key).put("operator", operator);
        if (!values.isEmpty()) {
            putStrings(requirement, "values", values);
        }
        return requirement;
    }

    private static void putStrings(ObjectNode into, String field, List<String> values) {
        ArrayNode list = into.putArray(field);
        values.forEach(list::add);
    }

    /** Builds the review to send, with the field names of the given version and without empty fields. */
    static ObjectNode build(ObjectNode spec, String version) {
        ObjectNode sent = withoutEmptyFields(spec);
        JsonNode groups = version.equals("v1beta1") ? sent.remove("groups") : null;
        if (groups != null) {
            sent.set("group", groups);
        }
        ObjectNode review =
                Json.object().put("apiVersion", API_GROUP_PREFIX + version).put("kind", "SubjectAccessReview");
        review.set("spec", sent);
        return review;
    }

    private static ObjectNode withoutEmptyFields(ObjectNode object) {
        ObjectNode copy = Json.object();
        object.properties().forEach(each -> {
            JsonNode value = each.getValue() instanceof ObjectNode inner ? withoutEmptyFields(inner) : each.getValue();
            boolean empty = value.isString() ? value.asString().isEmpty() : value.isEmpty();
            if (!empty) {
                copy.set(each.getKey(), value);
            }
        });
        return copy;
    }
}
