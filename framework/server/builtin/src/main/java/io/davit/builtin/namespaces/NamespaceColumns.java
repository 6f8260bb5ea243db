package io.davit.builtin.namespaces;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for Namespaces. */
final class NamespaceColumns {

    private NamespaceColumns() {}

    static TablePrinter namespaces() {
        return Columns.named()
                .text("Status", "The phase of the namespace: Active or Terminating.", n -> Read.text(n, "status", "phase"))
                .age()
                .build();
    }
}
