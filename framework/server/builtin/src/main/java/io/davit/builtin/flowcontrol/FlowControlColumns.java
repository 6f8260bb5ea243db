package io.davit.builtin.flowcontrol;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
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

    static TablePrinter forFlowSchemas() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "PriorityLevel",
                        "The priority level of matching requests.",
                        f -> Cells.stringAt(f, "spec", "priorityLevelConfiguration", "name"))
                .numberColumn(
                        "MatchingPrecedence",
                        "The matching order; lower values take precedence.",
                        f -> Cells.longAt(f, "spec", "matchingPrecedence"))
                .textColumn(
                        "DistinguisherMethod",
                        "How matching requests are divided into flows.",
                        f -> Cells.stringOr(Cells.NONE, f, "spec", "distinguisherMethod", "type"))
                .ageColumn()
                .textColumn("MissingPL", "Whether the referenced priority level is missing.", f -> {
                    JsonNode dangling = Cells.findCondition(f, "Dangling");
                    return dangling == null ? "?" : Cells.stringAt(dangling, "status");
                })
                .sortedBy(BY_PRECEDENCE)
                .build();
    }

    static TablePrinter forPriorityLevels() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Type",
                        "Whether the priority level is Limited or Exempt.",
                        p -> Cells.stringAt(p, "spec", "type"))
                .column(
                        "NominalConcurrencyShares",
                        "string",
                        "",
                        "The priority level's share of the server's concurrency limit.",
                        (p, now) -> numberOrNone(Cells.nodeAt(p, "spec", "limited", "nominalConcurrencyShares")))
                .column(
                        "Queues",
                        "string",
                        "",
                        "The number of queues.",
                        (p, now) -> numberOrNone(queuingField(p, "queues")))
                .column(
                        "HandSize",
                        "string",
                        "",
                        "The number of queues that shuffle sharding considers for a flow.",
                        (p, now) -> numberOrNone(queuingField(p, "handSize")))
                .column(
                        "QueueLengthLimit",
                        "string",
                        "",
                        "The maximum number of requests in a queue.",
                        (p, now) -> numberOrNone(queuingField(p, "queueLengthLimit")))
                .ageColumn()
                .build();
    }

    private static JsonNode queuingField(ObjectNode level, String field) {
        return Cells.nodeAt(level, "spec", "limited", "limitResponse", "queuing", field);
    }

    private static JsonNode numberOrNone(JsonNode value) {
        return value.isNumber() ? value : StringNode.valueOf(Cells.NONE);
    }
}
