package io.davit.apiserver.flowcontrol;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A parsed PriorityLevelConfiguration.
 *
 * @param exempt whether its requests never wait
 * @param nominalConcurrencyShares the nominal concurrency shares
 * @param lendablePercent the percentage of its seats that other levels may borrow while they are unused
 * @param borrowingLimitPercent the borrowing limit, as a percentage of its own seats; null for no limit
 * @param queueCount the number of queues; 0 if excess requests are rejected
 */
record PriorityLevelSpec(
        String name,
        String uid,
        boolean exempt,
        int nominalConcurrencyShares,
        int lendablePercent,
        @Nullable Integer borrowingLimitPercent,
        int queueCount,
        int handSize,
        int queueLengthLimit) {

    /** The fallback for requests that match no FlowSchema, which only happens if the catch-all schema was deleted. */
    static final PriorityLevelSpec CATCH_ALL = new PriorityLevelSpec("catch-all", "", false, 5, 0, null, 0, 0, 0);

    static PriorityLevelSpec of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        boolean exempt = spec.path("type").asString("").equals("Exempt");
        JsonNode seats = spec.path(exempt ? "exempt" : "limited");
        JsonNode queuing = seats.path("limitResponse").path("queuing");
        JsonNode borrowing = seats.path("borrowingLimitPercent");
        return new PriorityLevelSpec(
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
