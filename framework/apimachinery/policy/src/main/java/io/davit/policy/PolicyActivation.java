package io.davit.policy;

import io.davit.cel.Fields;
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
    private final MatchedVersion as;
    private final GroupVersionResource matched;
    private final @Nullable ObjectNode namespace;
    private final @Nullable ObjectNode param;
    private @Nullable Fields shownRequest;
    private @Nullable ObjectNode shownNamespace;

    /**
     * @param as the version to which the objects are converted for the policy
     * @param matched the resource that matched, exposed as {@code request.resource}
     * @param namespace the Namespace; null if there is none or it is not exposed
     * @param param the parameter object; null if there is none
     */
    PolicyActivation(
            PolicyRequest request,
            MatchedVersion as,
            GroupVersionResource matched,
            @Nullable ObjectNode namespace,
            @Nullable ObjectNode param) {
        this.request = request;
        this.as = as;
        this.matched = matched;
        this.namespace = namespace;
        this.param = param;
    }

    /** Resolves a variable; returns null if the name is unknown. */
    @Override
    public @Nullable Object apply(String name) {
        return switch (name) {
            case "object" -> orNull(request.object(as));
            case "oldObject" -> orNull(request.oldObject(as));
            case "params" -> orNull(param);
            case "request" -> shownRequest();
            case "namespaceObject" -> orNull(shownNamespace());
            case "authorizer" -> request.authorizer();
            case "authorizer.requestResource" -> requested(request);
            default -> request.variable(name);
        };
    }

    private static Object orNull(@Nullable ObjectNode object) {
        return object == null ? Null.NULL : object;
    }

    private Fields shownRequest() {
        if (shownRequest == null) {
            shownRequest = withNulls(shown(request, as.kind(), matched));
        }
        return shownRequest;
    }

    private @Nullable ObjectNode shownNamespace() {
        if (shownNamespace == null && namespace != null) {
            shownNamespace = withoutOwnership(namespace);
        }
        return shownNamespace;
    }

    /** Exposes absent request options as null. */
    private static Fields withNulls(ObjectNode request) {
        return name -> {
            JsonNode field = request.get(name);
            return field != null && field.isNull() ? Null.NULL : field;
        };
    }

    private static ResourceCheck requested(PolicyRequest request) {
        GroupVersionResource resource = request.itself().resource();
        return new ResourceCheck(
                request.authorizer(),
                resource.group(),
                resource.resource(),
                request.subresource(),
                request.namespace(),
                request.name());
    }

    /** Returns the Namespace with only the metadata fields that policies can access. */
    private static ObjectNode withoutOwnership(ObjectNode namespace) {
        ObjectNode shown = Json.object();
        for (String part : List.of("metadata", "spec", "status")) {
            if (namespace.get(part) != null) {
                shown.set(part, namespace.get(part));
            }
        }
        if (shown.get("metadata") instanceof ObjectNode metadata) {
            ObjectNode copy = metadata.deepCopy();
            copy.remove("managedFields");
            copy.remove("ownerReferences");
            copy.remove("selfLink");
            shown.set("metadata", copy);
        }
        return shown;
    }

    /** Returns the AdmissionRequest for expressions and webhooks, without its objects. */
    static ObjectNode shown(PolicyRequest request, GroupVersionKind kind, GroupVersionResource resource) {
        ObjectNode shown = Json.object();
        shown.set("kind", kind(kind));
        shown.set("resource", resource(resource));
        put(shown, "subResource", request.subresource());
        shown.set("requestKind", kind(request.itself().kind()));
        shown.set("requestResource", resource(request.itself().resource()));
        put(shown, "requestSubResource", request.subresource());
        put(shown, "name", request.name());
        put(shown, "namespace", request.namespace());
        shown.put("operation", request.operation());
        shown.set("userInfo", request.userInfo());
        shown.put("dryRun", request.dryRun());
        shown.set("options", request.options().isEmpty() ? null : request.options());
        return shown;
    }

    private static ObjectNode kind(GroupVersionKind kind) {
        return Json.object()
                .put("group", kind.group())
                .put("version", kind.version())
                .put("kind", kind.kind());
    }

    private static ObjectNode resource(GroupVersionResource resource) {
        return Json.object()
                .put("group", resource.group())
                .put("version", resource.version())
                .put("resource", resource.resource());
    }

    private static void put(ObjectNode into, String field, String text) {
        if (!text.isEmpty()) {
            into.put(field, text);
        }
    }
}
