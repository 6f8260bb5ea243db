package io.davit.kinds.table;

import java.util.List;

/** Table printers that are not specific to a kind. */
public final class TablePrinters {

    private static final TablePrinter CREATED_AT =
            TablePrinterBuilder.withNameColumn().createdAt().build();
    private static final TablePrinter SCALE = TablePrinterBuilder.withNameColumn()
            .integer("Desired", "The desired number of replicas.", s -> Cells.integer(s, "spec", "replicas"))
            .integer("Available", "The current number of replicas.", s -> Cells.integer(s, "status", "replicas"))
            .age()
            .build();

    private TablePrinters() {}

    /** Returns a printer for the name and the creation time. */
    public static TablePrinter createdAt() {
        return CREATED_AT;
    }

    /** Returns a printer for the name and the age. */
    public static TablePrinter age() {
        return TablePrinterBuilder.withNameColumn().age().build();
    }

    /** Returns a printer for a CRD's additional printer columns, or for the age if it has none. */
    public static TablePrinter custom(List<PrinterColumn> columns) {
        return CustomPrinter.of(columns);
    }

    /** Returns the printer for the {@code autoscaling/v1} Scale that every {@code scale} subresource returns. */
    public static TablePrinter scale() {
        return SCALE;
    }
}
