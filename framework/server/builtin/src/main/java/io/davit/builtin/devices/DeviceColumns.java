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

    static TablePrinter claims() {
        return TablePrinterBuilder.withNameColumn()
                .text("State", "The allocation state of the claim.", DeviceColumns::state)
                .age()
                .build();
    }

    private static String state(ObjectNode claim) {
        List<String> states = new ArrayList<>();
        boolean deleted = Cells.isTerminating(claim);
        if (deleted) {
            states.add("deleted");
        }
        if (Cells.has(claim, "status", "allocation")) {
            states.add("allocated");
            if (!Cells.at(claim, "status", "reservedFor").isEmpty()) {
                states.add("reserved");
            }
        } else if (!deleted) {
            states.add("pending");
        }
        return String.join(",", states);
    }

    static TablePrinter slices() {
        return TablePrinterBuilder.withNameColumn()
                .text("Node", "The node that provides the devices.", s -> Cells.text(s, "spec", "nodeName"))
                .text("Driver", "The driver of the devices.", s -> Cells.text(s, "spec", "driver"))
                .text("Pool", "The pool that the devices belong to.", s -> Cells.text(s, "spec", "pool", "name"))
                .age()
                .build();
    }
}
