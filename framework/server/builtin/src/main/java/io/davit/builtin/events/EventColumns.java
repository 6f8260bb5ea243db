package io.davit.builtin.events;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.time.Instant;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Events. */
final class EventColumns {

    private EventColumns() {}

    /** Returns the printer for Events of both API groups, which name the same fields differently. */
    static TablePrinter events() {
        return TablePrinterBuilder.empty()
                .timeColumn("Last Seen", "The time since the event last occurred.", EventColumns::lastSeen)
                .text("Type", "The type of the event: Normal or Warning.", e -> Cells.text(e, "type"))
                .text("Reason", "The machine-readable reason for the event.", e -> Cells.text(e, "reason"))
                .text("Object", "The object that the event is about.", EventColumns::involvedObject)
                .wide()
                .text(
                        "Subobject",
                        "The part of the object that the event is about, such as a container.",
                        e -> Cells.text(subject(e), "fieldPath"))
                .text("Source", "The component and host that reported the event.", EventColumns::source)
                .normal()
                .text(
                        "Message",
                        "The human-readable description of the event.",
                        e -> Cells.textOr(Cells.text(e, "note"), e, "message").strip())
                .wide()
                .timeColumn("First Seen", "The time since the event first occurred.", EventColumns::firstSeen)
                .number("Count", "The number of times the event has occurred.", EventColumns::count)
                .name(Cells::name)
                .build();
    }

    private static JsonNode subject(ObjectNode event) {
        return event.path(event.has("regarding") ? "regarding" : "involvedObject");
    }

    private static String involvedObject(ObjectNode event) {
        String kind = Cells.text(subject(event), "kind").toLowerCase(Locale.ROOT);
        String name = Cells.text(subject(event), "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String source(ObjectNode event) {
        JsonNode source = event.path(event.has("deprecatedSource") ? "deprecatedSource" : "source");
        String reporter = Cells.textOr(Cells.text(event, "reportingController"), event, "reportingComponent");
        String component = Cells.textOr(reporter, source, "component");
        String instance = Cells.textOr(Cells.text(event, "reportingInstance"), source, "host");
        return instance.isEmpty() ? component : component + ", " + instance;
    }

    private static String firstSeen(ObjectNode event, Instant now) {
        return Ages.since(
                Cells.textOr(
                        Cells.textOr(Cells.text(event, "eventTime"), event, "deprecatedFirstTimestamp"),
                        event,
                        "firstTimestamp"),
                now);
    }

    private static String lastSeen(ObjectNode event, Instant now) {
        if (event.path("series").isObject()) {
            return Ages.since(Cells.text(event, "series", "lastObservedTime"), now);
        }
        String last = Cells.textOr(Cells.text(event, "deprecatedLastTimestamp"), event, "lastTimestamp");
        return last.isEmpty() ? firstSeen(event, now) : Ages.since(last, now);
    }

    private static long count(ObjectNode event) {
        if (event.path("series").isObject()) {
            return Cells.integer(event, "series", "count");
        }
        long count = Math.max(Cells.integer(event, "count"), Cells.integer(event, "deprecatedCount"));
        return count == 0 ? 1 : count;
    }
}
