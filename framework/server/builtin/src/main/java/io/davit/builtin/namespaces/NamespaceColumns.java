package io.davit.builtin.namespaces;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for Namespaces. */
final class NamespaceColumns {

    private NamespaceColumns() {}

    static TablePrinter namespaces() {
        return TablePrinterBuilder.withNameColumn()
                .text(
                        "Status",
                        "The phase of the namespace: Active or Terminating.",
                        n -> Cells.text(n, "status", "phase"))
                .age()
                .build();
    }
}
