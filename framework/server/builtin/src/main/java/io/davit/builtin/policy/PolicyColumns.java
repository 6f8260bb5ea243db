package io.davit.builtin.policy;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for PodDisruptionBudgets and PriorityClasses. */
final class PolicyColumns {

    private PolicyColumns() {}

    static TablePrinter disruptionBudgets() {
        return Columns.named()
                .text("Min Available", "How many pods must stay.", b -> Read.textOr("N/A", b, "spec", "minAvailable"))
                .text("Max Unavailable", "How many pods may go.", b -> Read.textOr("N/A", b, "spec", "maxUnavailable"))
                .integer(
                        "Allowed Disruptions",
                        "How many pods may go now.",
                        b -> Read.integer(b, "status", "disruptionsAllowed"))
                .age()
                .build();
    }

    static TablePrinter priorityClasses() {
        return Columns.named()
                .integer("Value", "The priority.", p -> Read.integer(p, "value"))
                .flag("Global-Default", "Whether pods without a class get it.", p -> Read.flag(p, "globalDefault"))
                .age()
                .text(
                        "PreemptionPolicy",
                        "Whether its pods may push out others.",
                        p -> Read.text(p, "preemptionPolicy"))
                .build();
    }
}
