package io.davit.kinds.table;

import io.davit.model.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Builds a {@link TablePrinter} from columns, each with a heading and a function that computes its cell. */
public final class TablePrinterBuilder {

    public static final String NAME_DESCRIPTION =
            "Name must be unique within a namespace. Is required when creating resources, although some resources may allow a client to request the generation of an appropriate name automatically. Name is primarily intended for creation idempotence and configuration definition. Cannot be updated. More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names#names";
    public static final String CREATION_TIMESTAMP_DESCRIPTION =
            "CreationTimestamp is a timestamp representing the server time when this object was created. It is not guaranteed to be set in happens-before order across separate operations. Clients may not set this value. It is represented in RFC3339 form and is in UTC.\n\nPopulated by the system. Read-only. Null for lists. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata";

    private final List<TableColumn> columns = new ArrayList<>();
    private final List<BiFunction<ObjectNode, Instant, JsonNode>> cells = new ArrayList<>();
    private Function<ObjectNode, List<RowCondition>> conditions = o -> List.of();
    private @Nullable Comparator<ObjectNode> order;
    private int priority;

    private TablePrinterBuilder() {}

    public static TablePrinterBuilder empty() {
        return new TablePrinterBuilder();
    }

    /** Starts a printer with the Name column. */
    public static TablePrinterBuilder withNameColumn() {
        return withNameColumn(Cells::name);
    }

    /** Starts a printer with a Name column whose value is computed, such as to append a marker. */
    public static TablePrinterBuilder withNameColumn(Function<ObjectNode, String> name) {
        return empty().nameColumn(name);
    }

    public TablePrinterBuilder nameColumn(Function<ObjectNode, String> name) {
        return column("Name", "string", "name", NAME_DESCRIPTION, (o, now) -> StringNode.valueOf(name.apply(o)));
    }

    public TablePrinterBuilder textColumn(String name, String description, Function<ObjectNode, String> cell) {
        return column(name, "string", "", description, (o, now) -> StringNode.valueOf(cell.apply(o)));
    }

    /** Adds a column whose value depends on the current time, such as an age. */
    public TablePrinterBuilder timeColumn(
            String name, String description, BiFunction<ObjectNode, Instant, String> cell) {
        return column(name, "string", "", description, (o, now) -> StringNode.valueOf(cell.apply(o, now)));
    }

    public TablePrinterBuilder integerColumn(String name, String description, ToLongFunction<ObjectNode> cell) {
        return column(name, "integer", "", description, (o, now) -> LongNode.valueOf(cell.applyAsLong(o)));
    }

    /** Adds a column with numeric cells that is declared as type string. */
    public TablePrinterBuilder numberColumn(String name, String description, ToLongFunction<ObjectNode> cell) {
        return column(name, "string", "", description, (o, now) -> LongNode.valueOf(cell.applyAsLong(o)));
    }

    public TablePrinterBuilder booleanColumn(String name, String description, Predicate<ObjectNode> cell) {
        return column(name, "boolean", "", description, (o, now) -> BooleanNode.valueOf(cell.test(o)));
    }

    public TablePrinterBuilder ageColumn() {
        return timeColumn("Age", CREATION_TIMESTAMP_DESCRIPTION, Ages::ageOf);
    }

    public TablePrinterBuilder createdAtColumn() {
        return column(
                "Created At",
                "date",
                "",
                CREATION_TIMESTAMP_DESCRIPTION,
                (o, now) -> StringNode.valueOf(Ages.createdAt(o)));
    }

    /** Shows the following columns only in wide output. */
    public TablePrinterBuilder beginWideColumns() {
        return priority(1);
    }

    /** Shows the following columns in all output. */
    public TablePrinterBuilder endWideColumns() {
        return priority(0);
    }

    /** Sets the priority of the following columns. */
    public TablePrinterBuilder priority(int value) {
        priority = value;
        return this;
    }

    public TablePrinterBuilder column(
            String name,
            String type,
            String format,
            String description,
            BiFunction<ObjectNode, Instant, JsonNode> cell) {
        columns.add(new TableColumn(name, type, format, description, priority));
        return cellWithoutColumn(cell);
    }

    /** Adds a cell without a column definition. */
    public TablePrinterBuilder cellWithoutColumn(BiFunction<ObjectNode, Instant, JsonNode> cell) {
        cells.add(cell);
        return this;
    }

    public TablePrinterBuilder conditions(Function<ObjectNode, List<RowCondition>> extractor) {
        conditions = extractor;
        return this;
    }

    /** Sorts the rows instead of keeping the list's order. */
    public TablePrinterBuilder sortedBy(Comparator<ObjectNode> comparator) {
        order = comparator;
        return this;
    }

    public TablePrinter build() {
        return new Printer(List.copyOf(columns), List.copyOf(cells), conditions, order);
    }

    private record Printer(
            List<TableColumn> columns,
            List<BiFunction<ObjectNode, Instant, JsonNode>> cellFunctions,
            Function<ObjectNode, List<RowCondition>> rowConditions,
            @Nullable Comparator<ObjectNode> rowComparator)
            implements TablePrinter {

        @Override
        public ArrayNode cells(ObjectNode object, Instant now) {
            ArrayNode row = Json.array();
            cellFunctions.forEach(each -> row.add(each.apply(object, now)));
            return row;
        }

        @Override
        public List<RowCondition> conditions(ObjectNode object) {
            return rowConditions.apply(object);
        }
    }
}
