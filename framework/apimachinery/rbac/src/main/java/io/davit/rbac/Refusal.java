package io.davit.rbac;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;

/** Builds Forbidden errors with kube-apiserver's messages, which users search for. */
public final class Refusal {

    private static final GroupResource NO_RESOURCE = new GroupResource("", "");

    private Refusal() {}

    /** Returns a 403, or a 500 if an authorizer that might have allowed the request failed. */
    public static ApiException of(User user, Action action, Decision.Deny denied) {
        if (!denied.failure().isEmpty()) {
            return ApiException.internal(denied.failure());
        }
        String reason = denied.reason().isEmpty() ? "" : ": " + denied.reason();
        return switch (action) {
            case Action.OnPath on ->
                ApiException.forbidden(
                        NO_RESOURCE,
                        "",
                        escapeHtml(describeUser(user, action) + " path " + Json.quote(on.path())) + reason);
            case Action.OnResource on ->
                ApiException.forbidden(
                        on.groupResource(),
                        on.name(),
                        escapeHtml(describeUser(user, action) + describeResource(on)) + reason);
        };
    }

    private static String describeUser(User user, Action action) {
        return "User " + Json.quote(user.name()) + " cannot " + action.verb();
    }

    private static String describeResource(Action.OnResource resourceAction) {
        return " resource " + Json.quote(resourceAction.combinedResource()) + " in API group "
                + Json.quote(resourceAction.group())
                + (resourceAction.namespace().isEmpty()
                        ? " at the cluster scope"
                        : " in the namespace " + Json.quote(resourceAction.namespace()));
    }

    /** Escapes client-supplied names and paths, because a browser may display the response. */
    private static String escapeHtml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
