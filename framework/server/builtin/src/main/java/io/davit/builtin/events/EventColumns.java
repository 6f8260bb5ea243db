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
    static TablePrinter forEvents() {
        return TablePrinterBuilder.empty()
                .timeColumn("Last Seen", "The time since the event last occurred.", EventColumns::formatLastSeen)
                .textColumn("Type", "The type of the event: Normal or Warning.", e -> Cells.text(e, "type"))
                .textColumn("Reason", "The machine-readable reason for the event.", e -> Cells.text(e, "reason"))
                .textColumn("Object", "The object that the event is about.", EventColumns::formatInvolvedObject)
                .beginWideColumns()
                .textColumn(
                        "Subobject",
                        "The part of the object that the event is about, such as a container.",
                        e -> Cells.text(involvedObjectRef(e), "fieldPath"))
                .textColumn("Source", "The component and host that reported the event.", EventColumns::formatSource)
                .endWideColumns()
                .textColumn(
                        "Message",
                        "The human-readable description of the event.",
                        e -> Cells.textOr(Cells.text(e, "note"), e, "message").strip())
                .beginWideColumns()
                .timeColumn("First Seen", "The time since the event first occurred.", EventColumns::formatFirstSeen)
                .numberColumn("Count", "The number of times the event has occurred.", EventColumns::count)
                .name(Cells::name)
                .build();
    }

    private static JsonNode involvedObjectRef(ObjectNode event) {
        return event.path(event.has("regarding") ? "regarding" : "involvedObject");
    }

    private static String formatInvolvedObject(ObjectNode event) {
        String kind = Cells.text(involvedObjectRef(event), "kind").toLowerCase(Locale.ROOT);
        String name = Cells.text(involvedObjectRef(event), "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String formatSource(ObjectNode event) {
        JsonNode source = event.path(event.has("deprecatedSource") ? "deprecatedSource" : "source");
        String reporter = Cells.textOr(Cells.text(event, "reportingController"), event, "reportingComponent");
        String component = Cells.textOr(reporter, source, "component");
        String instance = Cells.textOr(Cells.text(event, "reportingInstance"), source, "host");
        return instance.isEmpty() ? component : component + ", " + instance;
    }

    private static String formatFirstSeen(ObjectNode event, Instant now) {
        return Ages.since(
                Cells.textOr(
                        Cells.textOr(Cells.text(event, "eventTime"), event, "deprecatedFirstTimestamp"),
                        event,
                        "firstTimestamp"),
                now);
    }

    private static String formatLastSeen(ObjectNode event, Instant now) {
        if (event.path("series").isObject()) {
            return Ages.since(Cells.text(event, "series", "lastObservedTime"), now);
        }
        String last = Cells.textOr(Cells.text(event, "deprecatedLastTimestamp"), event, "lastTimestamp");
        return last.isEmpty() ? formatFirstSeen(event, now) : Ages.since(last, now);
    }

    private static long count(ObjectNode event) {
        if (event.path("series").isObject()) {
            return Cells.integer(event, "series", "count");
        }
        long count = Math.max(Cells.integer(event, "count"), Cells.integer(event, "deprecatedCount"));
        return count == 0 ? 1 : count;
    }
}
