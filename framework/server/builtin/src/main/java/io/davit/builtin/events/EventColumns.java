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
                .textColumn("Type", "The type of the event: Normal or Warning.", e -> Cells.stringAt(e, "type"))
                .textColumn("Reason", "The machine-readable reason for the event.", e -> Cells.stringAt(e, "reason"))
                .textColumn("Object", "The object that the event is about.", EventColumns::formatInvolvedObject)
                .beginWideColumns()
                .textColumn(
                        "Subobject",
                        "The part of the object that the event is about, such as a container.",
                        e -> Cells.stringAt(involvedObjectRef(e), "fieldPath"))
                .textColumn("Source", "The component and host that reported the event.", EventColumns::formatSource)
                .endWideColumns()
                .textColumn(
                        "Message",
                        "The human-readable description of the event.",
                        e -> Cells.stringOr(Cells.stringAt(e, "note"), e, "message")
                                .strip())
                .beginWideColumns()
                .timeColumn("First Seen", "The time since the event first occurred.", EventColumns::formatFirstSeen)
                .numberColumn("Count", "The number of times the event has occurred.", EventColumns::occurrenceCount)
                .nameColumn(Cells::name)
                .build();
    }

    private static JsonNode involvedObjectRef(ObjectNode event) {
        return event.path(event.has("regarding") ? "regarding" : "involvedObject");
    }

    private static String formatInvolvedObject(ObjectNode event) {
        String kind = Cells.stringAt(involvedObjectRef(event), "kind").toLowerCase(Locale.ROOT);
        String name = Cells.stringAt(involvedObjectRef(event), "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String formatSource(ObjectNode event) {
        JsonNode source = event.path(event.has("deprecatedSource") ? "deprecatedSource" : "source");
        String reporter = Cells.stringOr(Cells.stringAt(event, "reportingController"), event, "reportingComponent");
        String component = Cells.stringOr(reporter, source, "component");
        String instance = Cells.stringOr(Cells.stringAt(event, "reportingInstance"), source, "host");
        return instance.isEmpty() ? component : component + ", " + instance;
    }

    private static String formatFirstSeen(ObjectNode event, Instant now) {
        return Ages.formatAgeSince(
                Cells.stringOr(
                        Cells.stringOr(Cells.stringAt(event, "eventTime"), event, "deprecatedFirstTimestamp"),
                        event,
                        "firstTimestamp"),
                now);
    }

    private static String formatLastSeen(ObjectNode event, Instant now) {
        if (event.path("series").isObject()) {
            return Ages.formatAgeSince(Cells.stringAt(event, "series", "lastObservedTime"), now);
        }
        String last = Cells.stringOr(Cells.stringAt(event, "deprecatedLastTimestamp"), event, "lastTimestamp");
        return last.isEmpty() ? formatFirstSeen(event, now) : Ages.formatAgeSince(last, now);
    }

    private static long occurrenceCount(ObjectNode event) {
        if (event.path("series").isObject()) {
            return Cells.longAt(event, "series", "count");
        }
        long count = Math.max(Cells.longAt(event, "count"), Cells.longAt(event, "deprecatedCount"));
        return count == 0 ? 1 : count;
    }
}
