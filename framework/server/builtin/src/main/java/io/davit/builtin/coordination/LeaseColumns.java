package io.davit.builtin.coordination;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for Leases. */
final class LeaseColumns {

    private LeaseColumns() {}

    static TablePrinter leases() {
        return Columns.named()
                .text("Holder", "The identity of the current holder.", l -> Read.text(l, "spec", "holderIdentity"))
                .age()
                .build();
    }
}
