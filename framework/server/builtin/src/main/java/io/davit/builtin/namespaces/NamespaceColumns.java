package io.davit.builtin.namespaces;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for Namespaces. */
final class NamespaceColumns {

    private NamespaceColumns() {}

    static TablePrinter forNamespaces() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Status",
                        "The phase of the namespace: Active or Terminating.",
                        n -> Cells.stringAt(n, "status", "phase"))
                .ageColumn()
                .build();
    }
}
