package io.davit.builtin.config;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for ConfigMaps and Secrets. */
final class ConfigColumns {

    private ConfigColumns() {}

    static TablePrinter configMaps() {
        return Columns.named()
                .number(
                        "Data",
                        "The number of data entries.",
                        c -> c.path("data").size() + (long) c.path("binaryData").size())
                .age()
                .build();
    }

    static TablePrinter secrets() {
        return Columns.named()
                .text("Type", "The type of the secret.", s -> Read.text(s, "type"))
                .number("Data", "The number of data entries.", s -> s.path("data").size())
                .age()
                .build();
    }
}
