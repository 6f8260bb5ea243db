package io.davit.builtin.config;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for ConfigMaps and Secrets. */
final class ConfigColumns {

    private ConfigColumns() {}

    static TablePrinter configMaps() {
        return TablePrinterBuilder.withNameColumn()
                .number(
                        "Data",
                        "The number of data entries.",
                        c -> c.path("data").size() + (long) c.path("binaryData").size())
                .age()
                .build();
    }

    static TablePrinter secrets() {
        return TablePrinterBuilder.withNameColumn()
                .text("Type", "The type of the secret.", s -> Cells.text(s, "type"))
                .number(
                        "Data",
                        "The number of data entries.",
                        s -> s.path("data").size())
                .age()
                .build();
    }
}
