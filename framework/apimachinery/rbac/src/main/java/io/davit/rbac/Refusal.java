package io.davit.rbac;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;

/** Builds Forbidden errors with kube-apiserver's messages, which users search for. */
public final class Refusal {

    private static final GroupResource NONE = new GroupResource("", "");

    private Refusal() {}

    /** Returns a 403, or a 500 if an authorizer that might have allowed the request failed. */
    public static ApiException of(User user, Action action, Decision.Deny denied) {
        if (!denied.failure().isEmpty()) {
            return ApiException.internal(denied.failure());
        }
        String because = denied.reason().isEmpty() ? "" : ": " + denied.reason();
        return switch (action) {
            case Action.OnPath on ->
                ApiException.forbidden(
                        NONE, "", harmless(who(user, action) + " path " + Json.quote(on.path())) + because);
            case Action.OnResource on ->
                ApiException.forbidden(on.groupResource(), on.name(), harmless(who(user, action) + what(on)) + because);
        };
    }

    private static String who(User user, Action action) {
        return "User " + Json.quote(user.name()) + " cannot " + action.verb();
    }

    private static String what(Action.OnResource on) {
        return " resource " + Json.quote(on.inRules()) + " in API group " + Json.quote(on.group())
                + (on.namespace().isEmpty()
                        ? " at the cluster scope"
                        : " in the namespace " + Json.quote(on.namespace()));
    }

    /** Escapes client-supplied names and paths, because a browser may display the response. */
    private static String harmless(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
