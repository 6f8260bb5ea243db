package io.davit.builtin.config;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for ConfigMaps and Secrets. */
final class ConfigColumns {

    private ConfigColumns() {}

    static TablePrinter forConfigMaps() {
        return TablePrinterBuilder.withNameColumn()
                .numberColumn(
                        "Data",
                        "The number of data entries.",
                        c -> c.path("data").size() + (long) c.path("binaryData").size())
                .ageColumn()
                .build();
    }

    static TablePrinter forSecrets() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Type", "The type of the secret.", s -> Cells.stringAt(s, "type"))
                .numberColumn(
                        "Data",
                        "The number of data entries.",
                        s -> s.path("data").size())
                .ageColumn()
                .build();
    }
}
