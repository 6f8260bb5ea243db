package io.davit.kinds.table;

import io.davit.model.text.Timestamp;
import io.davit.model.text.UnreadableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * Prints custom resources: the name, followed by the CRD's additional printer columns. Each cell is the first value
 * that its JSONPath finds, or null if that has the wrong type.
 *
 * <p>The first column with an invalid path and all columns after it are omitted.
 */
final class CustomResourcePrinter {

    private static final PrinterColumn AGE_COLUMN = new PrinterColumn(
            "Age", "date", "", TablePrinterBuilder.CREATION_TIMESTAMP_DESCRIPTION, 0, ".metadata.creationTimestamp");

    private CustomResourcePrinter() {}

    static TablePrinter of(List<PrinterColumn> columns) {
        TablePrinterBuilder builder = TablePrinterBuilder.withNameColumn();
        for (PrinterColumn each : columns.isEmpty() ? List.of(AGE_COLUMN) : columns) {
            Optional<JsonPath> path = JsonPath.parse(each.jsonPath());
            if (path.isEmpty()) {
                break;
            }
            addColumn(builder, each, path.get());
        }
        return builder.build();
    }

    private static void addColumn(TablePrinterBuilder builder, PrinterColumn column, JsonPath path) {
        String description = column.description().isEmpty()
                ? "Custom resource definition column (in JSONPath format): " + column.jsonPath()
                : column.description();
        builder.priority(column.priority())
                .column(
                        column.name(),
                        column.type(),
                        column.format(),
                        description,
                        (object, now) -> path.find(object)
                                .flatMap(all -> all.stream().findFirst())
                                .map(value -> toCell(column.type(), value, now))
                                .orElse(NullNode.instance));
    }

    private static JsonNode toCell(String type, JsonNode value, Instant now) {
        return switch (type) {
            case "string" -> StringNode.valueOf(formatValue(value));
            case "integer" -> value.isNumber() ? LongNode.valueOf(toLong(value)) : NullNode.instance;
            case "number" -> value.isNumber() ? value : NullNode.instance;
            case "boolean" -> value.isBoolean() ? value : NullNode.instance;
            case "date" ->
                value.isString() ? StringNode.valueOf(formatAge(value.stringValue(), now)) : NullNode.instance;
            default -> NullNode.instance;
        };
    }

    private static String formatValue(JsonNode value) {
        if (value.isNull()) {
            return "<no value>";
        }
        return value.isContainer() ? GoValueFormat.toJson(value) : GoValueFormat.format(value);
    }

    private static long toLong(JsonNode value) {
        return value.isIntegralNumber() ? value.longValue() : (long) value.doubleValue();
    }

    private static String formatAge(String text, Instant now) {
        if (text.isEmpty() || text.equals("null")) {
            return Ages.UNKNOWN;
        }
        try {
            return Ages.humanDuration(Duration.between(
                    Timestamp.parse(text, Timestamp.Form.SECONDS).instant(), now));
        } catch (UnreadableException e) {
            return Ages.INVALID;
        }
    }
}
