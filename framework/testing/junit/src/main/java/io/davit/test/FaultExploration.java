package io.davit.test;

import io.davit.test.ending.DestructiveStep;
import io.davit.test.ending.Ending;
import io.davit.test.ending.ExpectedEnding;
import io.davit.test.ending.RunHistory;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.PlannedFault;
import io.davit.test.fault.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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
    private static final Duration LATER = Duration.ofSeconds(90_061);

    /** The time after which operators have resynced everything. */
    private static final Duration PATIENCE = Duration.ofMinutes(11);

    private static final String SEED = "davit.faults.seed";

    private static final String ONLY = "davit.faults.only";

    private final List<String> chosen;
    private final List<OptionalFault> included;
    private final List<OptionalFault> only;
    private final List<String> ignored;
    private final List<String> disposable;
    private final boolean triesWrites;
    private final Deque<PlannedFault> faults = new ArrayDeque<>();
    private @Nullable Usual first;
    private @Nullable Usual second;
    private @Nullable ExpectedEnding expected;
    private @Nullable PlannedFault present;
    private boolean goesOn = true;
    private boolean keepsProcesses;

    /** The record of a fault-free run. */
    private record Usual(List<Write> writes, Ending ending, RunHistory.Snapshot history, OptionalFaults optional) {

        static Usual of(FaultRun run) {
            Ending ending = run.ending();
            return new Usual(
                    run.plan().writes(),
                    ending,
                    run.history(),
                    new OptionalFaults(run.plan(), !run.dependents().isEmpty()));
        }
    }

    /** A seed or fault kinds on the command line override the annotation. */
    FaultExploration(ExploreFaults annotation) {
        String seed = System.getProperty(SEED);
        this.only = only(System.getProperty(ONLY, ""));
        this.included = List.of(annotation.include());
        this.ignored = List.of(annotation.ignore());
        this.disposable = List.of(annotation.disposable());
        this.triesWrites = annotation.atWrites() && annotation.value().length == 0;
        if (!annotation.atWrites() && included.isEmpty() && annotation.value().length == 0) {
            throw new IllegalArgumentException("@ExploreFaults(atWrites = false) has no fault to try: set include");
        }
        this.chosen = seed != null ? List.of(seed) : only.isEmpty() ? List.of(annotation.value()) : List.of();
        this.keepsProcesses = this.chosen.isEmpty();
    }

    private static List<OptionalFault> only(String names) {
        try {
            return Stream.of(names.split(","))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .map(OptionalFault::valueOf)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s is '%s': expected one or more of %s".formatted(ONLY, names, List.of(OptionalFault.values())),
                    e);
        }
    }

    /** Returns whether the last run passed and another one remains. */
    boolean hasNext() {
        return goesOn && (expected == null || !faults.isEmpty());
    }

    /** Begins the next run, and returns its name. */
    String next() {
        goesOn = false;
        present = faults.poll();
        if (present != null) {
            return present.toString();
        }
        return first == null ? "without a fault" : "without a fault again, to detect nondeterministic values";
    }

    FaultPlan plan() {
        return new FaultPlan(present);
    }

    /** Wraps an exception from the test with the fault that may have caused it. */
    Throwable thrown(Throwable thrown, FaultRun run) {
        if (present == null) {
            return thrown;
        }
        if (run.hasInheritedProcess()) {
            return repeat(thrown);
        }
        if (thrown instanceof TestAbortedException) {
            goesOn = true;
            return thrown;
        }
        return new AssertionError("When " + present + ", the test fails:\n" + thrown.getMessage() + again(), thrown);
    }

    /**
     * @throws AssertionError that names the fault, if that fault can prevent the operators from starting
     */
    void notStarted(Throwable reason) {
        if (needsOwnProcess(present)) {
            throw new AssertionError(
                    "When " + present + ", the operators do not start:\n" + reason.getMessage() + again(), reason);
        }
    }

    /**
     * Checks the final state of a run whose test has passed.
     *
     * @throws AssertionError if it differs from that of the fault-free runs
     */
    void passed(FaultRun run) {
        if (first == null) {
            first = Usual.of(run);
            run.advance(LATER);
        } else if (expected == null) {
            second = Usual.of(run);
            learn(first, second);
        } else {
            try {
                compare(run, expected);
                rejectDestructiveSteps(run, first, Objects.requireNonNull(second));
            } catch (AssertionError | TestAbortedException e) {
                if (run.hasInheritedProcess()) {
                    throw repeat(e);
                }
                throw e;
            }
        }
        if (keepsProcesses && !faults.isEmpty() && !needsOwnProcess(present) && !needsOwnProcess(faults.peek())) {
            run.leaveProcess();
        }
        goesOn = true;
    }

    private static boolean needsOwnProcess(@Nullable PlannedFault planned) {
        return planned != null && planned.fault().needsOwnProcess();
    }

    private TestAbortedException repeat(Throwable cause) {
        faults.addFirst(Objects.requireNonNull(present));
        keepsProcesses &= cause instanceof TestAbortedException;
        goesOn = true;
        return new TestAbortedException(
                "will be repeated in a new process, because this one was reused from earlier runs");
    }

    private void learn(Usual one, Usual other) {
        ExpectedEnding both = new ExpectedEnding(one.ending(), other.ending(), ignored);
        List<String> differences = both.differences(other.ending());
        if (!differences.isEmpty()) {
            throw new AssertionError(
                    "Two runs without a fault end in different states, so there is no baseline to compare faulty runs with:"
                            + lines(differences));
        }
        expected = both;
        List<PlannedFault> atWrites = PlannedFault.all(one.writes(), other.writes());
        List<PlannedFault> all = new ArrayList<>(atWrites);
        Stream.of(OptionalFault.values())
                .forEach(kind -> all.addAll(other.optional().of(kind)));
        for (String each : chosen) {
            faults.add(all.stream()
                    .filter(fault ->
                            fault.toString().equals(each) || fault.seed().equals(each))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(
                            "@ExploreFaults names \"%s\", which cannot happen in this test. Possible faults:%s"
                                    .formatted(each, lines(all)))));
        }
        if (System.getProperty(SEED) != null) {
            return;
        }
        if (!only.isEmpty()) {
            only.forEach(kind -> faults.addAll(other.optional().of(kind)));
            return;
        }
        if (triesWrites) {
            faults.addAll(atWrites);
        }
        for (OptionalFault kind : included) {
            List<PlannedFault> optional = other.optional().of(kind);
            if (optional.isEmpty()) {
                throw new AssertionError("@ExploreFaults includes %s, which cannot happen here: %s"
                        .formatted(kind, OptionalFaults.obstacle(kind)));
            }
            faults.addAll(optional);
        }
    }

    private void compare(FaultRun run, ExpectedEnding wanted) {
        if (wanted.differences(run.earlyEnding()).isEmpty() && run.plan().isDone()) {
            return;
        }
        List<String> differences = wanted.differences(run.ending());
        if (!differences.isEmpty() && !healsInTime(run, wanted)) {
            throw new AssertionError("When %s, the test ends in a different state:%s\nThe operators wrote:%s%s"
                    .formatted(present, lines(differences), lines(run.plan().writes()), again()));
        }
        if (!run.plan().isDone()) {
            goesOn = true;
            throw new TestAbortedException("the operators did not reach the fault in this run");
        }
    }

    private void rejectDestructiveSteps(FaultRun run, Usual one, Usual other) {
        List<DestructiveStep> steps = run.history().beyond(one.history(), other.history()).stream()
                .filter(step -> !step.isExempt(disposable, ignored))
                .toList();
        if (!steps.isEmpty()) {
            throw new AssertionError(
                    ("When %s, the operators take destructive steps that a run without a fault lacks:%s\n"
                                    + "If that loses no data, list the kind or the fake's field in @ExploreFaults(disposable).\nThe operators wrote:%s%s")
                            .formatted(present, lines(steps), lines(run.plan().writes()), again()));
        }
    }

    private static boolean healsInTime(FaultRun run, ExpectedEnding wanted) {
        run.advance(PATIENCE);
        try {
            return wanted.differences(run.ending()).isEmpty();
        } catch (AssertionError e) {
            return false; // The operators never become idle; the state difference is more informative.
        }
    }

    private String again() {
        PlannedFault fault = Objects.requireNonNull(present);
        return "\nTo inject only this fault: @ExploreFaults(\"%s\"), or run this test with -D%s=%s"
                .formatted(fault, SEED, fault.seed());
    }

    private static String lines(List<?> lines) {
        return lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
