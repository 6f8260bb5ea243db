package io.davit.builtin.policy;

import io.davit.kinds.table.Columns;
import io.davit.kinds.table.Read;
import io.davit.kinds.table.TablePrinter;

/** Table columns for PodDisruptionBudgets and PriorityClasses. */
final class PolicyColumns {

    private PolicyColumns() {}

    static TablePrinter disruptionBudgets() {
        return Columns.named()
                .text("Min Available", "The minimum number of pods that must be available.", b -> Read.textOr("N/A", b, "spec", "minAvailable"))
                .text("Max Unavailable", "The maximum number of pods that may be unavailable.", b -> Read.textOr("N/A", b, "spec", "maxUnavailable"))
                .integer(
                        "Allowed Disruptions",
                        "The number of pod disruptions that are currently allowed.",
                        b -> Read.integer(b, "status", "disruptionsAllowed"))
                .age()
                .build();
    }

    static TablePrinter priorityClasses() {
        return Columns.named()
                .integer("Value", "The priority.", p -> Read.integer(p, "value"))
                .flag("Global-Default", "Whether this is the default for pods without a priority class.", p -> Read.flag(p, "globalDefault"))
                .age()
                .text(
                        "PreemptionPolicy",
                        "Whether pods of this class may preempt pods with a lower priority.",
                        p -> Read.text(p, "preemptionPolicy"))
                .build();
    }
}
