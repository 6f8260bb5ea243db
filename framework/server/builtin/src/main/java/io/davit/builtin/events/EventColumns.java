package io.davit.builtin.events;

import io.davit.kinds.table.Ages;
import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.time.Instant;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for Events. */
final class EventColumns {

    private EventColumns() {}

    /** Returns the printer for Events of both API groups, which name the same fields differently. */
    static TablePrinter events() {
        return Columns.empty()
                .timed("Last Seen", "When it was last seen.", EventColumns::lastSeen)
                .text("Type", "Whether it is normal or a warning.", e -> Read.text(e, "type"))
                .text("Reason", "Why it was written, in one word.", e -> Read.text(e, "reason"))
                .text("Object", "What it is about.", EventColumns::about)
                .wide()
                .text("Subobject", "Which part of the object it is about.", e -> Read.text(subject(e), "fieldPath"))
                .text("Source", "Who wrote it, and where.", EventColumns::source)
                .normal()
                .text(
                        "Message",
                        "What happened.",
                        e -> Read.textOr(Read.text(e, "note"), e, "message").strip())
                .wide()
                .timed("First Seen", "When it was first seen.", EventColumns::firstSeen)
                .number("Count", "How often it was seen.", EventColumns::count)
                .name(Read::name)
                .build();
    }

    private static JsonNode subject(ObjectNode event) {
        return event.path(event.has("regarding") ? "regarding" : "involvedObject");
    }

    private static String about(ObjectNode event) {
        String kind = Read.text(subject(event), "kind").toLowerCase(Locale.ROOT);
        String name = Read.text(subject(event), "name");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String source(ObjectNode event) {
        JsonNode source = event.path(event.has("deprecatedSource") ? "deprecatedSource" : "source");
        String reporter = Read.textOr(Read.text(event, "reportingController"), event, "reportingComponent");
        String component = Read.textOr(reporter, source, "component");
        String instance = Read.textOr(Read.text(event, "reportingInstance"), source, "host");
        return instance.isEmpty() ? component : component + ", " + instance;
    }

    private static String firstSeen(ObjectNode event, Instant now) {
        return Ages.since(
                Read.textOr(
                        Read.textOr(Read.text(event, "eventTime"), event, "deprecatedFirstTimestamp"),
                        event,
                        "firstTimestamp"),
                now);
    }

    private static String lastSeen(ObjectNode event, Instant now) {
        if (event.path("series").isObject()) {
            return Ages.since(Read.text(event, "series", "lastObservedTime"), now);
        }
        String last = Read.textOr(Read.text(event, "deprecatedLastTimestamp"), event, "lastTimestamp");
        return last.isEmpty() ? firstSeen(event, now) : Ages.since(last, now);
    }

    private static long count(ObjectNode event) {
        if (event.path("series").isObject()) {
            return Read.integer(event, "series", "count");
        }
        long count = Math.max(Read.integer(event, "count"), Read.integer(event, "deprecatedCount"));
        return count == 0 ? 1 : count;
    }
}
