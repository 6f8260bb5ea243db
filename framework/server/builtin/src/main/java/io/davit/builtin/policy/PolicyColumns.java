package io.davit.builtin.policy;

import io.davit.kinds.table.Cells;
import io.davit.kinds.table.TablePrinter;
import io.davit.kinds.table.TablePrinterBuilder;

/** Table columns for PodDisruptionBudgets and PriorityClasses. */
final class PolicyColumns {

    private PolicyColumns() {}

    static TablePrinter forDisruptionBudgets() {
        return TablePrinterBuilder.withNameColumn()
                .textColumn(
                        "Min Available",
                        "The minimum number of pods that must be available.",
                        b -> Cells.stringOr("N/A", b, "spec", "minAvailable"))
                .textColumn(
                        "Max Unavailable",
                        "The maximum number of pods that may be unavailable.",
                        b -> Cells.stringOr("N/A", b, "spec", "maxUnavailable"))
                .integerColumn(
                        "Allowed Disruptions",
                        "The number of pod disruptions that are currently allowed.",
                        b -> Cells.longAt(b, "status", "disruptionsAllowed"))
                .ageColumn()
                .build();
    }

    static TablePrinter forPriorityClasses() {
        return TablePrinterBuilder.withNameColumn()
                .integerColumn("Value", "The priority.", p -> Cells.longAt(p, "value"))
                .booleanColumn(
                        "Global-Default",
                        "Whether this is the default for pods without a priority class.",
                        p -> Cells.booleanAt(p, "globalDefault"))
                .ageColumn()
                .textColumn(
                        "PreemptionPolicy",
                        "Whether pods of this class may preempt pods with a lower priority.",
                        p -> Cells.stringAt(p, "preemptionPolicy"))
                .build();
    }
}
