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
    static final Set<String> AUDIT_EVENT_FIELDS = Set.of(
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
                stringField(event.path(event.has("impersonatedUser") ? "impersonatedUser" : "user"), "username"),
                parseAction(event),
                parseOutcome(event),
                !stringField(event, "stage").equals("ResponseStarted"),
                stringField(event, "stageTimestamp"));
    }

    private static Action parseAction(ObjectNode event) {
        String verb = stringField(event, "verb");
        JsonNode object = event.get("objectRef");
        if (object == null) {
            return new Action.OnPath(verb, stringField(event, "requestURI").split("\\?", 2)[0]);
        }
        String subresource = stringField(object, "subresource");
        // resourceNames cannot restrict create requests: the name is unknown at authorization time.
        boolean isNameless = verb.equals("create") && subresource.isEmpty();
        return new Action.OnResource(
                verb,
                stringField(object, "apiGroup"),
                stringField(object, "resource"),
                subresource,
                stringField(object, "namespace"),
                isNameless ? "" : stringField(object, "name"));
    }

    private static Outcome parseOutcome(ObjectNode event) {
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

    private static String stringField(JsonNode node, String field) {
        return node.path(field).asString("");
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
