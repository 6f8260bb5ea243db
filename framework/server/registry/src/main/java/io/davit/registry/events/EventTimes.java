package io.davit.registry.events;

import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The times in an Event. */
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

    /** The last time that is not yet to come: nobody keeps an Event for ever by dating it ahead. */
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
