package io.davit.apiserver.flowcontrol;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a PriorityLevelConfiguration says.
 *
 * @param exempt whether its requests never wait
 * @param shares of the seats
 * @param lendable how many percent of its seats others may have while it does not need them
 * @param borrowing how many percent of its seats it may have beside them; null for any number
 * @param queues 0 where requests are refused rather than queued
 */
record LevelSpec(
        String name,
        String uid,
        boolean exempt,
        int shares,
        int lendable,
        @Nullable Integer borrowing,
        int queues,
        int handSize,
        int queueLength) {

    /** For requests that no schema matches, which happens only when somebody has deleted the last one. */
    static final LevelSpec CATCH_ALL = new LevelSpec("catch-all", "", false, 5, 0, null, 0, 0, 0);

    static LevelSpec of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        boolean exempt = spec.path("type").asString("").equals("Exempt");
        JsonNode seats = spec.path(exempt ? "exempt" : "limited");
        JsonNode queuing = seats.path("limitResponse").path("queuing");
        JsonNode borrowing = seats.path("borrowingLimitPercent");
        return new LevelSpec(
                object.path("metadata").path("name").asString(""),
                object.path("metadata").path("uid").asString(""),
                exempt,
                seats.path("nominalConcurrencyShares").asInt(exempt ? 0 : 30),
                seats.path("lendablePercent").asInt(0),
                borrowing.isNumber() ? borrowing.intValue() : null,
                queuing.path("queues").asInt(0),
                queuing.path("handSize").asInt(0),
                queuing.path("queueLengthLimit").asInt(0));
    }
}
