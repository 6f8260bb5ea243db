package io.davit.operator.runtime.reconcile.external;

import io.davit.operator.runtime.reconcile.call.Call;
import io.davit.operator.runtime.reconcile.call.CallLimiter.Slot;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.external.ExternalTransitions.Transition;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries out the {@link ExternalTransitions} of one method for one resource. */
public final class ExternalMethod {
    /** How long a reconciliation waits for a call before it frees its worker. */
    private static final Duration MAX_BLOCKING_WAIT = Duration.ofSeconds(3);

    private static final Duration SLOW_CALL_BLOCKING_WAIT = Duration.ofMillis(100);

    private final ExternalTransitions transitions;
    private final ExternalCalls calls;
    private final ExternalResult result;
    private final Spread spread;
    private ExternalPhase phase = ExternalPhase.INITIAL;
    private @Nullable Call call;
    private boolean postponed;
    private ExternalPhase.@Nullable Inputs inputsOfResult;

    ExternalMethod(ExternalTransitions transitions, ExternalCalls calls, ExternalResult result, Spread spread) {
        this.spread = spread;
        this.transitions = transitions;
        this.calls = calls;
        this.result = result;
    }

    /** Returns the outcome for these arguments, and calls the method if that is due. */
    public StepOutcome run(Arguments arguments, Instant now) {
        ExternalPhase.Inputs inputs = calls.inputsOf(arguments, result);
        Transition transition = transitions.next(phase, facts(arguments, inputs, now));
        StepOutcome outcome = enter(transition);
        postponed &= transition.command() == ExternalTransitions.Command.START;
        return switch (transition.command()) {
            case NONE -> outcome;
            case INTERRUPT -> {
                Objects.requireNonNull(call).interrupt();
                yield outcome;
            }
            case START -> start(arguments, inputs, now).after(outcome.report());
        };
    }

    private StepOutcome start(Arguments arguments, ExternalPhase.Inputs inputs, Instant now) {
        boolean wasReady = calls.statusReader().isReady(arguments.resource());
        Optional<Slot> slot = calls.tryAcquire(arguments, transitions.priority(phase, inputs, wasReady));
        // If the call has had to wait, the service is slow.
        boolean slow = postponed || transitions.expectsSlowCall(phase);
        postponed = slot.isEmpty();
        if (slot.isEmpty()) {
            return transitions.postponed(phase, facts(arguments, inputs, now));
        }
        call = calls.start(arguments, result, slot.get());
        call.awaitOrContinueInBackground(slow ? SLOW_CALL_BLOCKING_WAIT : MAX_BLOCKING_WAIT);
        return enter(transitions.started(phase, facts(arguments, inputs, now)));
    }

    private StepOutcome enter(Transition transition) {
        phase = transition.phase();
        if (phase.last() instanceof ExternalPhase.Succeeded success) {
            inputsOfResult = success.inputs();
        }
        if (phase instanceof ExternalPhase.Idle) {
            call = null;
        }
        return transition.outcome();
    }

    private ExternalTransitions.Facts facts(Arguments arguments, ExternalPhase.Inputs inputs, Instant now) {
        // The state first, because the thread sets its value before it ends.
        CallState state = call == null ? calls.stateOfEarlierCall(arguments) : call.state();
        Object value = latestReport().filter(any -> transitions.isEndless()).orElse(result.returnedValue());
        return new ExternalTransitions.Facts(
                inputs,
                state,
                new StepResult.Value(value, value == null ? Permit.UPDATE : arguments.permit()),
                spread,
                now);
    }

    /**
     * Returns the outcome while this replica's first call has none. A stored result of the same arguments holds, as it
     * would during a resync.
     *
     * @param confirmed whether the stored result and status can say anything about this call
     */
    StepOutcome duringFirstCall(Arguments arguments, Problem cause, Report report, boolean confirmed) {
        boolean wasReady = confirmed && calls.statusReader().isReady(arguments.resource());
        Optional<Object> stored = confirmed ? result.findResultFor(calls.api(), arguments) : Optional.empty();
        return stored.map(value -> new StepOutcome(
                        new StepResult.Value(value, arguments.permit()), wasReady ? report.withoutProblems() : report))
                .orElseGet(() -> new StepOutcome(new StepResult.InProgress(cause, wasReady), report));
    }

    /** Returns whether the last result is that of a call with these arguments. */
    boolean hasResultFor(Arguments arguments) {
        return (hasResultInMemory() && calls.inputsOf(arguments, result).equals(inputsOfResult))
                || result.findResultFor(calls.api(), arguments).isPresent();
    }

    boolean isRestored(HasMetadata resource) {
        return result.isRestored(resource);
    }

    boolean hasResultInMemory() {
        return result.returnedValue() != null;
    }

    /** Returns whether a call has succeeded since the last reconciliation. */
    boolean hasJustReturned() {
        return call != null && call.state() instanceof CallState.Returned;
    }

    void trigger() {
        phase = transitions.trigger(phase);
    }

    /** Returns whether a call is due, and waits for a slot. */
    public boolean isPostponed() {
        return postponed;
    }

    public ExternalPhase phase() {
        return phase;
    }

    /** Returns the last report of a running call, or else the last result. */
    public Optional<Object> latestResult() {
        return latestReport().or(this::lastResult);
    }

    /** Returns the last result, which may be that of another replica. */
    Optional<Object> lastResult() {
        return result.lastResult();
    }

    private Optional<Object> latestReport() {
        return call == null ? Optional.empty() : call.latestValue();
    }
}
