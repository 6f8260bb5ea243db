package io.davit.rbac;

import io.davit.model.GroupResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;

/** The words in which a user is told that she may not do something. They are kube-apiserver's: people search for them. */
public final class Refusal {

    private static final GroupResource NONE = new GroupResource("", "");

    private Refusal() {}

    /** A 403; a 500 where somebody who might allow it could not be asked. */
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

    /** Names and paths are the client's words, and a browser may show the answer. */
    private static String harmless(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
