package io.davit.app.permissions;

import io.davit.rbac.Action;
import java.net.HttpURLConnection;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request, as recorded in an audit event.
 *
 * @param user the requesting user, or the impersonated user
 * @param complete whether this is the request's last event; a watch also logs one when it starts
 * @param time the event's timestamp, verbatim
 */
record AuditedRequest(String user, Action action, Outcome outcome, boolean complete, String time) {

    /** The audit event fields that are needed. */
    static final Set<String> FIELDS = Set.of(
            "verb",
            "requestURI",
            "stageTimestamp",
            "user",
            "impersonatedUser",
            "objectRef",
            "responseStatus",
            "annotations");

    static AuditedRequest of(ObjectNode event) {
        return new AuditedRequest(
                text(event.path(event.has("impersonatedUser") ? "impersonatedUser" : "user"), "username"),
                action(event),
                outcome(event),
                !text(event, "stage").equals("ResponseStarted"),
                text(event, "stageTimestamp"));
    }

    private static Action action(ObjectNode event) {
        String verb = text(event, "verb");
        JsonNode object = event.get("objectRef");
        if (object == null) {
            return new Action.OnPath(verb, text(event, "requestURI").split("\\?", 2)[0]);
        }
        String subresource = text(object, "subresource");
        // resourceNames cannot restrict create requests: the name is unknown at authorization time.
        boolean isNameless = verb.equals("create") && subresource.isEmpty();
        return new Action.OnResource(
                verb,
                text(object, "apiGroup"),
                text(object, "resource"),
                subresource,
                text(object, "namespace"),
                isNameless ? "" : text(object, "name"));
    }

    private static Outcome outcome(ObjectNode event) {
        return switch (event.at("/responseStatus/code").asInt(0)) {
            case HttpURLConnection.HTTP_FORBIDDEN ->
                event.path("annotations")
                                .path("authorization.k8s.io/decision")
                                .asString("forbid")
                                .equals("forbid")
                        ? Outcome.FORBIDDEN
                        : Outcome.REJECTED_AFTER_AUTHORIZATION;
            case HttpURLConnection.HTTP_CREATED -> Outcome.CREATED;
            default -> Outcome.OTHER;
        };
    }

    private static String text(JsonNode from, String field) {
        return from.path(field).asString("");
    }

    /** The outcome of a request with respect to authorization. */
    enum Outcome {
        /** The authorizer denied the request. */
        FORBIDDEN,

        /** The authorizer allowed the request, but a later stage rejected it. */
        REJECTED_AFTER_AUTHORIZATION,

        /** The request created an object. */
        CREATED,

        OTHER
    }
}
