package io.davit.policy;

import io.davit.cel.Fields;
import io.davit.cel.Outcome;
import io.davit.cel.ResourceCheck;
import io.davit.cel.value.Null;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lazily resolves the CEL variables of one policy invocation.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/#validation-expression">Validation
 *     expression</a>
 */
final class PolicyActivation implements Function<String, @Nullable Object> {

    private final PolicyRequest request;
    private final MatchedVersion matchedVersion;
    private final GroupVersionResource matchedResource;
    private final @Nullable ObjectNode namespaceObject;
    private final @Nullable ObjectNode param;
    private @Nullable Fields requestValue;
    private @Nullable ObjectNode namespaceValue;

    /**
     * @param matchedVersion the version to which the objects are converted for the policy
     * @param matchedResource the resource that matched, exposed as {@code request.resource}
     * @param namespaceObject the Namespace; null if there is none or it is not exposed
     * @param param the parameter object; null if there is none
     */
    PolicyActivation(
            PolicyRequest request,
            MatchedVersion matchedVersion,
            GroupVersionResource matchedResource,
            @Nullable ObjectNode namespaceObject,
            @Nullable ObjectNode param) {
        this.request = request;
        this.matchedVersion = matchedVersion;
        this.matchedResource = matchedResource;
        this.namespaceObject = namespaceObject;
        this.param = param;
    }

    /** Resolves a variable; returns null if the name is unknown. */
    @Override
    public @Nullable Object apply(String name) {
        return switch (name) {
            case "object" -> orCelNull(request.object(matchedVersion));
            case "oldObject" -> orCelNull(request.oldObject(matchedVersion));
            case "params" -> orCelNull(param);
            case "request" -> requestValue();
            case "namespaceObject" ->
                namespaceObject == null || request.isNamespaceKnown()
                        ? orCelNull(namespaceValue())
                        : unknownNamespace();
            case "authorizer" -> request.authorizer();
            case "authorizer.requestResource" -> requestResourceCheck(request);
            default -> request.variable(name);
        };
    }

    private static Object orCelNull(@Nullable ObjectNode object) {
        return object == null ? Null.NULL : object;
    }

    private Fields requestValue() {
        if (requestValue == null) {
            requestValue = withNullOptions(toAdmissionRequest(request, matchedVersion.kind(), matchedResource));
        }
        return requestValue;
    }

    private @Nullable ObjectNode namespaceValue() {
        if (namespaceValue == null && namespaceObject != null) {
            namespaceValue = toNamespaceObject(namespaceObject);
        }
        return namespaceValue;
    }

    private Fields unknownNamespace() {
        Outcome unknown = new Outcome.Failed("the Namespace " + request.namespace() + " is unknown");
        Fields metadata = field -> field.equals("name") ? request.namespace() : unknown;
        return field -> field.equals("metadata") ? metadata : unknown;
    }

    /** Exposes absent request options as null. */
    private static Fields withNullOptions(ObjectNode request) {
        return name -> {
            JsonNode field = request.get(name);
            return field != null && field.isNull() ? Null.NULL : field;
        };
    }

    private static ResourceCheck requestResourceCheck(PolicyRequest request) {
        GroupVersionResource resource = request.requestVersion().resource();
        return new ResourceCheck(
                request.authorizer(),
                resource.group(),
                resource.resource(),
                request.subresource(),
                request.namespace(),
                request.name());
    }

    /** Returns the Namespace with only the metadata fields that policies can access. */
    private static ObjectNode toNamespaceObject(ObjectNode namespace) {
        ObjectNode result = Json.object();
        for (String part : List.of("metadata", "spec", "status")) {
            if (namespace.get(part) != null) {
                result.set(part, namespace.get(part));
            }
        }
        if (result.get("metadata") instanceof ObjectNode metadata) {
            ObjectNode copy = metadata.deepCopy();
            copy.remove("managedFields");
            copy.remove("ownerReferences");
            copy.remove("selfLink");
            result.set("metadata", copy);
        }
        return result;
    }

    /** Returns the AdmissionRequest for expressions and webhooks, without its objects. */
    static ObjectNode toAdmissionRequest(PolicyRequest request, GroupVersionKind kind, GroupVersionResource resource) {
        ObjectNode result = Json.object();
        result.set("kind", kindToJson(kind));
        result.set("resource", resourceToJson(resource));
        putIfNotEmpty(result, "subResource", request.subresource());
        result.set("requestKind", kindToJson(request.requestVersion().kind()));
        result.set("requestResource", resourceToJson(request.requestVersion().resource()));
        putIfNotEmpty(result, "requestSubResource", request.subresource());
        putIfNotEmpty(result, "name", request.name());
        putIfNotEmpty(result, "namespace", request.namespace());
        result.put("operation", request.operation());
        result.set("userInfo", request.userInfo());
        result.put("dryRun", request.dryRun());
        result.set("options", request.options().isEmpty() ? null : request.options());
        return result;
    }

    private static ObjectNode kindToJson(GroupVersionKind kind) {
        return Json.object()
                .put("group", kind.group())
                .put("version", kind.version())
                .put("kind", kind.kind());
    }

    private static ObjectNode resourceToJson(GroupVersionResource resource) {
        return Json.object()
                .put("group", resource.group())
                .put("version", resource.version())
                .put("resource", resource.resource());
    }

    private static void putIfNotEmpty(ObjectNode target, String field, String text) {
        if (!text.isEmpty()) {
            target.put(field, text);
        }
    }
}
