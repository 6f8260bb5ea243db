package io.davit.builtin.flowcontrol;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;
import java.util.Comparator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Table columns for FlowSchemas and PriorityLevelConfigurations. */
final class FlowControlColumns {

    /** Orders FlowSchemas by matching precedence. */
    private static final Comparator<ObjectNode> BY_PRECEDENCE = Comparator.<ObjectNode>comparingLong(
                    schema -> schema.path("spec").path("matchingPrecedence").asLong(0))
            .thenComparing(schema -> schema.path("metadata").path("name").asString(""));

    private FlowControlColumns() {}

    static TablePrinter flowSchemas() {
        return Columns.named()
                .text(
                        "PriorityLevel",
                        "Where its requests queue.",
                        f -> Read.text(f, "spec", "priorityLevelConfiguration", "name"))
                .number(
                        "MatchingPrecedence",
                        "Lower ones are asked first.",
                        f -> Read.integer(f, "spec", "matchingPrecedence"))
                .text(
                        "DistinguisherMethod",
                        "How its requests are told apart.",
                        f -> Read.textOr(Read.NONE, f, "spec", "distinguisherMethod", "type"))
                .age()
                .text("MissingPL", "Whether its priority level is missing.", f -> {
                    JsonNode dangling = Read.condition(f, "Dangling");
                    return dangling == null ? "?" : Read.text(dangling, "status");
                })
                .sortedBy(BY_PRECEDENCE)
                .build();
    }

    static TablePrinter priorityLevels() {
        return Columns.named()
                .text("Type", "Whether its requests are limited.", p -> Read.text(p, "spec", "type"))
                .column(
                        "NominalConcurrencyShares",
                        "string",
                        "",
                        "Its share of the seats.",
                        (p, now) -> orNone(Read.at(p, "spec", "limited", "nominalConcurrencyShares")))
                .column("Queues", "string", "", "How many queues it has.", (p, now) -> orNone(queuing(p, "queues")))
                .column(
                        "HandSize",
                        "string",
                        "",
                        "How many queues a flow may be put into.",
                        (p, now) -> orNone(queuing(p, "handSize")))
                .column(
                        "QueueLengthLimit",
                        "string",
                        "",
                        "How many requests a queue holds.",
                        (p, now) -> orNone(queuing(p, "queueLengthLimit")))
                .age()
                .build();
    }

    private static JsonNode queuing(ObjectNode level, String field) {
        return Read.at(level, "spec", "limited", "limitResponse", "queuing", field);
    }

    private static JsonNode orNone(JsonNode value) {
        return value.isNumber() ? value : StringNode.valueOf(Read.NONE);
    }
}
