package io.davit.registry.events;

import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the timestamps of an Event. */
final class EventTimes {

    private static final List<String> PLACES = List.of(
            "/metadata/creationTimestamp",
            "/firstTimestamp",
            "/lastTimestamp",
            "/eventTime",
            "/series/lastObservedTime",
            "/deprecatedFirstTimestamp",
            "/deprecatedLastTimestamp");

    private EventTimes() {}

    /**
     * Returns the latest timestamp that is not in the future, so that postdating an Event cannot prevent its expiry.
     */
    static Instant last(ObjectNode event, Instant now) {
        Instant last = Instant.EPOCH;
        for (String place : PLACES) {
            last = later(last, event.at(place), now);
        }
        for (JsonNode manager : event.path("metadata").path("managedFields")) {
            last = later(last, manager.path("time"), now);
        }
        return last;
    }

    private static Instant later(Instant last, JsonNode text, Instant now) {
        if (!text.isString()) {
            return last;
        }
        try {
            Instant time =
                    Timestamp.parse(text.stringValue(), Timestamp.Form.SECONDS).instant();
            return time.isAfter(last) && !time.isAfter(now) ? time : last;
        } catch (UnreadableException e) {
            return last;
        }
    }
}
