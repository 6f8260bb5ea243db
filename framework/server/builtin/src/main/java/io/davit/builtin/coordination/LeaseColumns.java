package io.davit.builtin.coordination;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for Leases. */
final class LeaseColumns {

    private LeaseColumns() {}

    static TablePrinter forLeases() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Holder",
                        "The identity of the current holder.",
                        l -> Cells.stringAt(l, "spec", "holderIdentity"))
                .ageColumn()
                .build();
    }
}
