package io.davit.admission.resource;

import io.davit.admission.verdict.UndefinedField;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code Ready} condition of a resource, which is true if its current spec is in effect. */
record Readiness(Reason reason, String message) {

    static final Readiness ACTIVE = new Readiness(Reason.Active, "");

    private static final int MAX_MESSAGE_LENGTH = 8_000;

    /** The time for what a resource refers to, such as a CRD or a parameter, to arrive in the same deployment. */
    private static final Duration STALL_DELAY = Duration.ofSeconds(30);

    /** The reasons of the condition. */
    enum Reason {
        Active,
        Expired,
        Invalid,
        NameConflict,
        NeverMatches,
        ObjectsStale,
        ObjectsUnavailable,
        OverBudget,
        ParameterNotFound,
        RegistryNotAllowed,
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
        ObjectNode status =
                Json.object().put("observedGeneration", Meta.of(resource).generation());
        ObjectNode ready = toCondition("Ready", isReady(), resource, now);
        ArrayNode conditions = status.putArray("conditions").add(ready);
        if (isStalled(Instant.parse(ready.path("lastTransitionTime").asString()), now)) {
            conditions.add(toCondition("Stalled", true, resource, now));
        }
        if (lastValid != null) {
            status.set("lastValid", lastValid.json());
        }
        return Json.parseObject(Json.bytes(status));
    }

    private boolean isStalled(Instant since, Instant now) {
        return switch (reason) {
            case Active -> false;
            case Expired, Invalid, NameConflict, UndefinedField -> true;
            case NeverMatches,
                    ObjectsStale,
                    ObjectsUnavailable,
                    OverBudget,
                    ParameterNotFound,
                    RegistryNotAllowed,
                    UnknownKind,
                    UnknownPolicy,
                    WebhookUnavailable -> !now.isBefore(since.plus(STALL_DELAY));
        };
    }

    private ObjectNode toCondition(String type, boolean isTrue, ObjectNode resource, Instant now) {
        String status = isTrue ? "True" : "False";
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        String since = resource.at("/status/conditions")
                .valueStream()
                .filter(stored -> stored.path("type").asString("").equals(type)
                        && stored.path("status").asString("").equals(status))
                .map(stored -> stored.path("lastTransitionTime").asString(time))
                .findFirst()
                .orElse(time);
        return Json.object()
                .put("type", type)
                .put("status", status)
                .put("reason", reason.name())
                .put("message", truncatedMessage())
                .put("observedGeneration", Meta.of(resource).generation())
                .put("lastTransitionTime", since);
    }

    private String truncatedMessage() {
        return message.length() > MAX_MESSAGE_LENGTH
                ? message.substring(0, message.offsetByCodePoints(MAX_MESSAGE_LENGTH, -1)) + "…"
                : message;
    }
}
