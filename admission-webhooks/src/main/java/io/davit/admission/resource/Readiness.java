package io.davit.admission.resource;

import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code Ready} condition of a resource, which is true if its current spec is in effect. */
record Readiness(Reason reason, String message) {

    static final Readiness ACTIVE = new Readiness(Reason.Active, "");

    private static final int MAX_MESSAGE_LENGTH = 8_000;

    /** The reasons of the condition. */
    enum Reason {
        Active,
        Invalid,
        NameConflict,
        NeverMatches,
        ObjectsUnavailable,
        OverBudget,
        ParameterNotFound,
        UndefinedField,
        UnknownKind,
        UnknownPolicy,
        WebhookUnavailable
    }

    boolean isReady() {
        return reason == Reason.Active;
    }

    /**
     * Returns the status that a resource should have.
     *
     * @param lastValid null if no revision has been valid
     */
    ObjectNode toStatus(ObjectNode resource, @Nullable Revision lastValid, Instant now) {
        int generation = Math.toIntExact(Meta.of(resource).generation());
        String ready = isReady() ? "True" : "False";
        JsonNode stored = resource.at("/status/conditions/0");
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode status = Json.object().put("observedGeneration", generation);
        status.putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", ready)
                .put("reason", reason.name())
                .put("message", truncatedMessage())
                .put("observedGeneration", generation)
                .put(
                        "lastTransitionTime",
                        stored.path("status").asString("").equals(ready)
                                ? stored.path("lastTransitionTime").asString(time)
                                : time);
        if (lastValid != null) {
            status.set("lastValid", lastValid.json());
        }
        return Json.parseObject(Json.bytes(status));
    }

    private String truncatedMessage() {
        return message.length() > MAX_MESSAGE_LENGTH
                ? message.substring(0, message.offsetByCodePoints(MAX_MESSAGE_LENGTH, -1)) + "…"
                : message;
    }
}
