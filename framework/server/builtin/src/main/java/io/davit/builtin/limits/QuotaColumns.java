package io.davit.builtin.limits;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** Table columns for ResourceQuotas. */
final class QuotaColumns {

    private QuotaColumns() {}

    static TablePrinter forResourceQuotas() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Request", "The used and allowed amounts of requests and objects.", q -> formatUsage(q, false))
                .textColumn("Limit", "The used and allowed amounts of limits.", q -> formatUsage(q, true))
                .ageColumn()
                .build();
    }

    private static String formatUsage(ObjectNode quota, boolean limits) {
        List<String> all = new ArrayList<>();
        TreeSet<String> names = new TreeSet<>();
        Cells.nodeAt(quota, "status", "hard").propertyNames().forEach(names::add);
        for (String name : names) {
            if (name.startsWith("limits.") == limits) {
                String used = Cells.stringOr("0", quota, "status", "used", name);
                all.add(name + ": " + used + "/" + Cells.stringOr("0", quota, "status", "hard", name));
            }
        }
        return String.join(", ", all);
    }
}
