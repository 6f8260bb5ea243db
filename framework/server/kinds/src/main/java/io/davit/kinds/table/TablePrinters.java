package io.davit.kinds.table;

import java.util.List;

/** Table printers that are not specific to a kind. */
public final class TablePrinters {

    private static final TablePrinter CREATED_AT_PRINTER =
            TablePrinterBuilder.withNameColumn().createdAtColumn().build();
    private static final TablePrinter SCALE_PRINTER = TablePrinterBuilder.withNameColumn()
            .integerColumn("Desired", "The desired number of replicas.", s -> Cells.longAt(s, "spec", "replicas"))
            .integerColumn("Available", "The current number of replicas.", s -> Cells.longAt(s, "status", "replicas"))
            .ageColumn()
            .build();

    private TablePrinters() {}

    /** Returns a printer for the name and the creation time. */
    public static TablePrinter createdAtPrinter() {
        return CREATED_AT_PRINTER;
    }

    /** Returns a printer for the name and the age. */
    public static TablePrinter agePrinter() {
        return TablePrinterBuilder.withNameColumn().ageColumn().build();
    }

    /** Returns a printer for a CRD's additional printer columns, or for the age if it has none. */
    public static TablePrinter forCustomColumns(List<PrinterColumn> columns) {
        return CustomResourcePrinter.of(columns);
    }

    /** Returns the printer for the {@code autoscaling/v1} Scale that every {@code scale} subresource returns. */
    public static TablePrinter scalePrinter() {
        return SCALE_PRINTER;
    }
}
