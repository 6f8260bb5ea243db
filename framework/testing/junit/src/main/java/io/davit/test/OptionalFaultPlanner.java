package io.davit.test;

import io.davit.test.fault.Fault;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.PlannedFault;
import io.davit.test.fault.TestChange;
import io.davit.test.fault.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Derives the optional faults of a test from a run without a fault.
 *
 * @param endsWithDependents whether objects that the operators created exist at the end of that run
 */
record OptionalFaultPlanner(FaultPlan baselinePlan, boolean endsWithDependents) {

    List<PlannedFault> plan(OptionalFault kind) {
        return switch (kind) {
            case UNREADABLE_NEIGHBOR -> unreadableObjectFaults();
            case RESTORED_DEPENDENTS -> backupRestoreFaults();
            case RESTART_BETWEEN_CHANGES -> restartFaults();
        };
    }

    /** Returns the reason why a test has no fault of this kind. */
    static String unavailableReason(OptionalFault kind) {
        return switch (kind) {
            case UNREADABLE_NEIGHBOR -> "the test applies no object of a kind that the operators watch";
            case RESTORED_DEPENDENTS -> "the operators create no object";
            case RESTART_BETWEEN_CHANGES -> "the test does not change or delete an object that it has applied";
        };
    }

    private List<PlannedFault> unreadableObjectFaults() {
        return baselinePlan.neighbors().stream()
                .flatMap(neighbor -> Stream.of(Fault.UNREADABLE_IN_LIST, Fault.UNREADABLE_IN_WATCH)
                        .map(fault -> new PlannedFault(fault, neighbor, 1)))
                .toList();
    }

    private List<PlannedFault> backupRestoreFaults() {
        List<PlannedFault> faults = new ArrayList<>();
        if (baselinePlan.objects().stream().anyMatch(Write::mayCreate)) {
            baselinePlan.changes().stream()
                    .filter(change -> change.write().verb().equals("delete"))
                    .forEach(change -> faults.add(change.with(Fault.RESTORE_BEFORE)));
        }
        if (endsWithDependents) {
            faults.add(TestChange.END.with(Fault.RESTORE_AT_END));
        }
        return faults;
    }

    private List<PlannedFault> restartFaults() {
        return baselinePlan.changes().stream()
                .filter(TestChange::followsAnApply)
                .flatMap(change ->
                        Stream.of(Fault.RESTART_BEFORE, Fault.DOWN_DURING).map(change::with))
                .toList();
    }
}
