package io.davit.registry.events;

import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the timestamps of an Event. */
final class EventTimes {

    private static final List<String> TIMESTAMP_PATHS = List.of(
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
    static Instant lastTimestamp(ObjectNode event, Instant now) {
        Instant last = Instant.EPOCH;
        for (String path : TIMESTAMP_PATHS) {
            last = maxIgnoringFutureTime(last, event.at(path), now);
        }
        for (JsonNode manager : event.path("metadata").path("managedFields")) {
            last = maxIgnoringFutureTime(last, manager.path("time"), now);
        }
        return last;
    }

    private static Instant maxIgnoringFutureTime(Instant last, JsonNode text, Instant now) {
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
