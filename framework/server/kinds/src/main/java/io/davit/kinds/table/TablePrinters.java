package io.davit.kinds.table;

import java.util.List;

/** Printers that belong to no kind. */
public final class TablePrinters {

    private static final TablePrinter CREATED_AT = Columns.named().createdAt().build();
    private static final TablePrinter SCALE = Columns.named()
            .integer("Desired", "How many replicas are wanted.", s -> Read.integer(s, "spec", "replicas"))
            .integer("Available", "How many replicas there are.", s -> Read.integer(s, "status", "replicas"))
            .age()
            .build();

    private TablePrinters() {}

    /** Shows the name and the creation time. */
    public static TablePrinter createdAt() {
        return CREATED_AT;
    }

    /** Shows the name and the age. */
    public static TablePrinter age() {
        return Columns.named().age().build();
    }

    /** Shows the columns of a CustomResourceDefinition, and the age when it has none. */
    public static TablePrinter custom(List<PrinterColumn> columns) {
        return CustomPrinter.of(columns);
    }

    /** The printer of {@code autoscaling/v1} Scale, which every {@code scale} subresource answers with. */
    public static TablePrinter scale() {
        return SCALE;
    }
}
