package io.davit.test;

import io.davit.test.ending.DestructiveStep;
import io.davit.test.ending.Ending;
import io.davit.test.ending.ExpectedEnding;
import io.davit.test.ending.RunHistory;
import io.davit.test.fault.ExplorationBudget;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.PlannedFault;
import io.davit.test.fault.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The runs of one {@link ExploreFaults} test: two fault-free runs that establish the expected final state and its
 * random parts, then one run per fault.
 *
 * <p>Startup takes longer than most runs, so a process that survives a fault is reused for the next run. If that run
 * fails, it is repeated in a new process, so that leftover state never fails a test. After a failure, every later run
 * gets a new process.
 */
final class FaultExploration {

    /** The clock advance between the first two runs, so that values derived from the time or date differ. */
    private static final Duration BASELINE_CLOCK_OFFSET = Duration.ofSeconds(90_061);

    /** The time after which operators have resynced everything. */
    private static final Duration RESYNC_CLOCK_ADVANCE = Duration.ofMinutes(11);

    private static final String SEED_PROPERTY = "davit.faults.seed";

    private static final String ONLY_FAULTS_PROPERTY = "davit.faults.only";

    private static final String TIME_PROPERTY = "davit.faults.time";

    private static final String ORDER_PROPERTY = "davit.faults.order";

    private final String testName;
    private final @Nullable Duration timeLimit;
    private final ExplorationBudget budget;
    private final List<String> selectedFaultNames;
    private final List<OptionalFault> includedFaults;
    private final List<OptionalFault> faultsFromProperty;
    private final List<String> ignoredFields;
    private final List<String> disposableObjects;
    private final List<Class<?>> faultyBeanTypes;
    private final boolean injectsAtWrites;
    private final Deque<PlannedFault> remainingFaults = new ArrayDeque<>();

    /** Faults at writes that only one fault-free run made. If a run does not reach one, its process is not to blame. */
    private final Set<PlannedFault> timingDependentFaults = new HashSet<>();

    private @Nullable Baseline firstBaseline;
    private @Nullable Baseline secondBaseline;
    private @Nullable ExpectedEnding expectedState;
    private @Nullable PlannedFault currentFault;
    private int faultCount;
    private boolean shouldContinue = true;
    private boolean reusesProcesses;

    /** The record of a fault-free run. */
    private record Baseline(
            List<Write> writes, Ending finalState, RunHistory.Snapshot history, OptionalFaultPlanner optionalFaults) {

        static Baseline of(FaultRun run) {
            Ending finalState = run.awaitFinalState();
            return new Baseline(
                    run.plan().writes(),
                    finalState,
                    run.history(),
                    new OptionalFaultPlanner(run.plan(), !run.findDependents().isEmpty()));
        }
    }

    /** A seed, fault kinds or a time on the command line override the annotation. */
    FaultExploration(String testName, ExploreFaults annotation) {
        this.testName = testName;
        this.timeLimit = ExplorationBudget.fromProperty(TIME_PROPERTY)
                .orElseGet(() -> annotation.timeLimit().isEmpty()
                        ? null
                        : ExplorationBudget.parse("@ExploreFaults(timeLimit)", annotation.timeLimit()));
        this.budget = new ExplorationBudget(timeLimit);
        String seed = System.getProperty(SEED_PROPERTY);
        this.faultsFromProperty = parseFaults(System.getProperty(ONLY_FAULTS_PROPERTY, ""));
        this.includedFaults = List.of(annotation.include());
        this.ignoredFields = List.of(annotation.ignore());
        this.disposableObjects = List.of(annotation.disposable());
        this.faultyBeanTypes = List.of(annotation.atCallsOf());
        this.injectsAtWrites = annotation.atWrites() && annotation.value().length == 0;
        if (!annotation.atWrites()
                && includedFaults.isEmpty()
                && faultyBeanTypes.isEmpty()
                && annotation.value().length == 0) {
            throw new IllegalArgumentException(
                    "@ExploreFaults(atWrites = false) has no fault to try: set include or atCallsOf");
        }
        this.selectedFaultNames =
                seed != null ? List.of(seed) : faultsFromProperty.isEmpty() ? List.of(annotation.value()) : List.of();
        this.reusesProcesses = this.selectedFaultNames.isEmpty();
    }

    private static List<OptionalFault> parseFaults(String names) {
        try {
            return Stream.of(names.split(","))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .map(OptionalFault::valueOf)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s is '%s': expected one or more of %s"
                            .formatted(ONLY_FAULTS_PROPERTY, names, List.of(OptionalFault.values())),
                    e);
        }
    }

    /** Returns whether the last run passed and another one remains. */
    boolean hasNext() {
        return shouldContinue && (expectedState == null || !remainingFaults.isEmpty());
    }

    /** Ends the exploration if its time is up and a fault has been tried. Returns what that leaves out. */
    Optional<String> endIfOutOfTime() {
        if (remainingFaults.size() == faultCount || !budget.isSpent()) {
            return Optional.empty();
        }
        String omitted =
                "%d of %d faults were not tried within the time limit".formatted(remainingFaults.size(), faultCount);
        budget.report(testName + ": " + omitted);
        remainingFaults.clear();
        return Optional.of(omitted);
    }

    /** Begins the next run, and returns its name. */
    String beginNextRun() {
        if (faultCount > 0) {
            budget.reportProgress(
                    "%s: %d of %d faults".formatted(testName, faultCount - remainingFaults.size(), faultCount));
        }
        shouldContinue = false;
        currentFault = remainingFaults.poll();
        if (currentFault != null) {
            return currentFault.toString();
        }
        return firstBaseline == null ? "without a fault" : "without a fault again, to detect nondeterministic values";
    }

    FaultPlan createFaultPlan() {
        return new FaultPlan(currentFault);
    }

    /** Wraps an exception from the test with the fault that may have caused it. */
    Throwable wrapFailure(Throwable thrown, FaultRun run) {
        if (currentFault == null) {
            return thrown;
        }
        if (run.isProcessReused()) {
            return abortAndRetryInNewProcess(thrown);
        }
        if (thrown instanceof TestAbortedException) {
            shouldContinue = true;
            return thrown;
        }
        return new AssertionError(
                "When " + currentFault + ", the test fails:\n" + thrown.getMessage() + rerunHint(), thrown);
    }

    /**
     * @throws AssertionError that names the fault, if that fault can prevent the operators from starting
     */
    void onStartFailure(Throwable reason) {
        if (needsFreshProcess(currentFault)) {
            throw new AssertionError(
                    "When " + currentFault + ", the operators do not start:\n" + reason.getMessage() + rerunHint(),
                    reason);
        }
    }

    /**
     * Checks the final state of a run whose test has passed.
     *
     * @throws AssertionError if it differs from that of the fault-free runs
     */
    void verifyFinalState(FaultRun run) {
        if (firstBaseline == null) {
            firstBaseline = Baseline.of(run);
        } else if (expectedState == null) {
            secondBaseline = Baseline.of(run);
            recordBaseline(firstBaseline, secondBaseline);
            faultCount = remainingFaults.size();
            if (timeLimit != null) {
                shuffleFaults();
            }
        } else {
            try {
                compareFinalState(run, expectedState);
                rejectDestructiveSteps(run, firstBaseline, Objects.requireNonNull(secondBaseline));
            } catch (AssertionError | TestAbortedException e) {
                if (run.isProcessReused()
                        && (e instanceof AssertionError || !timingDependentFaults.contains(currentFault))) {
                    throw abortAndRetryInNewProcess(e);
                }
                throw e;
            }
        }
    }

    /** Lets the exploration continue after a run that has passed every check. */
    void onRunPassed(FaultRun run) {
        if (secondBaseline == null) {
            run.advanceClock(BASELINE_CLOCK_OFFSET);
        }
        if (reusesProcesses
                && !remainingFaults.isEmpty()
                && !needsFreshProcess(currentFault)
                && !needsFreshProcess(remainingFaults.peek())) {
            run.markProcessReusable();
        }
        shouldContinue = true;
    }

    private static boolean needsFreshProcess(@Nullable PlannedFault planned) {
        return planned != null && planned.fault().needsOwnProcess();
    }

    private TestAbortedException abortAndRetryInNewProcess(Throwable cause) {
        remainingFaults.addFirst(Objects.requireNonNull(currentFault));
        reusesProcesses &= cause instanceof TestAbortedException;
        shouldContinue = true;
        return new TestAbortedException(
                "will be repeated in a new process, because this one was reused from earlier runs");
    }

    private void recordBaseline(Baseline one, Baseline other) {
        ExpectedEnding both = new ExpectedEnding(one.finalState(), other.finalState(), ignoredFields);
        List<String> differences = both.differences(other.finalState());
        if (!differences.isEmpty()) {
            throw new AssertionError(
                    "Two runs without a fault end in different states, so there is no baseline to compare faulty runs with:"
                            + formatIndentedLines(differences));
        }
        expectedState = both;
        List<PlannedFault> atWrites = PlannedFault.all(one.writes(), other.writes());
        timingDependentFaults.addAll(atWrites);
        PlannedFault.all(other.writes(), one.writes()).forEach(timingDependentFaults::remove);
        List<PlannedFault> all = new ArrayList<>(atWrites);
        Stream.of(OptionalFault.values())
                .forEach(kind -> all.addAll(other.optionalFaults().plan(kind)));
        for (String each : selectedFaultNames) {
            remainingFaults.add(all.stream()
                    .filter(fault -> each.equals(fault.toString()) || each.equals(fault.seed()))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(
                            "@ExploreFaults names \"%s\", which cannot happen in this test. Possible faults:%s"
                                    .formatted(each, formatIndentedLines(all)))));
        }
        if (System.getProperty(SEED_PROPERTY) != null) {
            return;
        }
        if (!faultsFromProperty.isEmpty()) {
            faultsFromProperty.forEach(
                    kind -> remainingFaults.addAll(other.optionalFaults().plan(kind)));
            return;
        }
        for (Class<?> type : faultyBeanTypes) {
            if (one.writes().stream().noneMatch(write -> BeanFaults.isCallOf(type, write))) {
                throw new AssertionError(
                        "@ExploreFaults(atCallsOf) names %s, but the operators call no bean of that type in this test"
                                .formatted(type.getSimpleName()));
            }
        }
        atWrites.stream().filter(this::isExplored).forEach(remainingFaults::add);
        for (OptionalFault kind : includedFaults) {
            List<PlannedFault> optional = other.optionalFaults().plan(kind);
            if (optional.isEmpty()) {
                throw new AssertionError("@ExploreFaults includes %s, which cannot happen here: %s"
                        .formatted(kind, OptionalFaultPlanner.unavailableReason(kind)));
            }
            remainingFaults.addAll(optional);
        }
    }

    /** Otherwise a short exploration would try only one sort of fault, at the first writes. */
    private void shuffleFaults() {
        List<PlannedFault> faults = new ArrayList<>(remainingFaults);
        Collections.shuffle(
                faults, new Random(System.getProperty(ORDER_PROPERTY, "").hashCode()));
        remainingFaults.clear();
        remainingFaults.addAll(faults);
    }

    private boolean isExplored(PlannedFault fault) {
        return injectsAtWrites
                || (selectedFaultNames.isEmpty()
                        && faultyBeanTypes.stream().anyMatch(type -> BeanFaults.isCallOf(type, fault.write())));
    }

    private void compareFinalState(FaultRun run, ExpectedEnding expected) {
        if (expected.differences(run.captureStateAtFirstIdle()).isEmpty()
                && run.plan().isDone()) {
            return;
        }
        List<String> differences = expected.differences(run.awaitFinalState());
        if (!differences.isEmpty() && !convergesAfterResync(run, expected)) {
            throw new AssertionError("When %s, the test ends in a different state:%s\nThe operators wrote:%s%s"
                    .formatted(
                            currentFault,
                            formatIndentedLines(differences),
                            formatIndentedLines(run.plan().writes()),
                            rerunHint()));
        }
        if (!run.plan().isDone()) {
            shouldContinue = true;
            throw new TestAbortedException("the operators did not reach the fault in this run");
        }
    }

    private void rejectDestructiveSteps(FaultRun run, Baseline one, Baseline other) {
        List<DestructiveStep> steps = run.history().beyond(one.history(), other.history()).stream()
                .filter(step -> !step.isExempt(disposableObjects, ignoredFields))
                .toList();
        if (!steps.isEmpty()) {
            throw new AssertionError(
                    ("When %s, the operators take destructive steps that a run without a fault lacks:%s\n"
                                    + "If that loses no data, list the kind or the fake's field in @ExploreFaults(disposable).\nThe operators wrote:%s%s")
                            .formatted(
                                    currentFault,
                                    formatIndentedLines(steps),
                                    formatIndentedLines(run.plan().writes()),
                                    rerunHint()));
        }
    }

    private static boolean convergesAfterResync(FaultRun run, ExpectedEnding expected) {
        run.advanceClock(RESYNC_CLOCK_ADVANCE);
        try {
            return expected.differences(run.awaitFinalState()).isEmpty();
        } catch (AssertionError e) {
            return false; // The operators never become idle; the state difference is more informative.
        }
    }

    private String rerunHint() {
        PlannedFault fault = Objects.requireNonNull(currentFault);
        return "\nTo inject only this fault: @ExploreFaults(\"%s\"), or run this test with -D%s=%s"
                .formatted(fault, SEED_PROPERTY, fault.seed());
    }

    private static String formatIndentedLines(List<?> lines) {
        return lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
