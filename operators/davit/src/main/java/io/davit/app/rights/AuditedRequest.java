package io.davit.app.rights;

import io.davit.rbac.Action;
import java.net.HttpURLConnection;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request as an event of the audit tells it.
 *
 * @param user who made it, or as whom it was made
 * @param ended whether this is its last event: a watch has one when it begins, too
 * @param time of the event, as it was written
 */
record AuditedRequest(String user, Action action, Outcome outcome, boolean ended, String time) {

    /** The fields of an event that tell it. */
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
        // Whoever may create an object may not be held to its name: the authorizer does not know it yet.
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
                        : Outcome.REFUSED_LATER;
            case HttpURLConnection.HTTP_CREATED -> Outcome.CREATED;
            default -> Outcome.OTHER;
        };
    }

    private static String text(JsonNode from, String field) {
        return from.path(field).asString("");
    }

    /** What came of a request, as far as rights are concerned. */
    enum Outcome {
        /** The authorizer refused it. */
        FORBIDDEN,

        /** The authorizer let it pass, and something else refused it. */
        REFUSED_LATER,

        /** It made an object. */
        CREATED,

        OTHER
    }
}
