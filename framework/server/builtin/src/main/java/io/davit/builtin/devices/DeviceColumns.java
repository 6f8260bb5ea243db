package io.davit.builtin.devices;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for the Dynamic Resource Allocation kinds. */
final class DeviceColumns {

    private DeviceColumns() {}

    static TablePrinter forResourceClaims() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("State", "The allocation state of the claim.", DeviceColumns::formatState)
                .ageColumn()
                .build();
    }

    private static String formatState(ObjectNode claim) {
        List<String> states = new ArrayList<>();
        boolean deleted = Cells.isTerminating(claim);
        if (deleted) {
            states.add("deleted");
        }
        if (Cells.hasField(claim, "status", "allocation")) {
            states.add("allocated");
            if (!Cells.nodeAt(claim, "status", "reservedFor").isEmpty()) {
                states.add("reserved");
            }
        } else if (!deleted) {
            states.add("pending");
        }
        return String.join(",", states);
    }

    static TablePrinter forResourceSlices() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn("Node", "The node that provides the devices.", s -> Cells.stringAt(s, "spec", "nodeName"))
                .textColumn("Driver", "The driver of the devices.", s -> Cells.stringAt(s, "spec", "driver"))
                .textColumn(
                        "Pool", "The pool that the devices belong to.", s -> Cells.stringAt(s, "spec", "pool", "name"))
                .ageColumn()
                .build();
    }
}
