package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.PlainCopy;
import io.davit.operator.runtime.reconcile.external.ExternalPhase;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.state.ResultCodec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The resyncs of one resource that need no reconciliation. If the last one found a ready resource and wrote nothing, and
 * no event has come since, a due {@code @External} method is called alone. Only another result starts a reconciliation.
 * Only the reconciliations of the resource use this class, one at a time.
 */
public final class Resyncs {

    /** Everything runs this often, in case a method depends on something that no watch reports. */
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    /** The timer of these resyncs may be a second late, which would distort a shorter interval. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    /** @param digest that of the value when it was returned, because a method may return one instance and change it */
    private record LastCall(Step step, ExternalPhase.Inputs inputs, Object value, long digest, Instant dueAt) {
        boolean isRepeatedBy(LastCall next) {
            return inputs.equals(next.inputs) && digest == next.digest && value.equals(next.value);
        }
    }

    /** @param calls what has been done, which a reconciliation that follows must report */
    public record Result(boolean unchanged, Report calls) {}

    private final Reconciliation operator;
    private final MethodStates states;
    private final List<LastCall> calls = new ArrayList<>(0);
    private String resourceVersion = "";
    private Instant expiry = Instant.MIN;
    private Requeue otherTimers = Requeue.NEVER;
    private Map<String, String> observedArguments = Map.of();

    public Resyncs(Reconciliation operator, MethodStates states) {
        this.operator = operator;
        this.states = states;
    }

    /** Returns the outcome of an {@code @External} method, without its requeue if that is now in {@link #requeue}. */
    StepOutcome takeOver(Step step, StepOutcome outcome) {
        if (!canRunAlone(step) || !(findSuccess(step, outcome) instanceof LastCall call)) {
            return outcome;
        }
        calls.add(call);
        return new StepOutcome(outcome.result(), outcome.report().withoutRequeue());
    }

    private boolean canRunAlone(Step step) {
        OperatorPlan plan = operator.plan();
        Duration interval = step.resyncInterval();
        return interval.compareTo(MIN_INTERVAL) >= 0
                && interval.compareTo(MAX_AGE) < 0
                && !step.runsInBackground()
                && plan.steps().stream().noneMatch(each -> each.inputs().contains(new Input.Time()))
                && !(plan.has(Role.OBSERVED) || plan.has(Role.GUARD) || plan.has(Role.TASK) || plan.hasTargets())
                && !operator.updatePolicy().needsEveryResult()
                && sourcesOf(step).steps().stream()
                        .allMatch(source -> source.role() == Role.RELATED || source.role() == Role.DERIVED);
    }

    private MethodWalk sourcesOf(Step step) {
        return MethodWalk.ofInputs(operator.plan(), step, any -> true);
    }

    /** Only plain data can be compared: anything else may have state that neither its JSON nor its equality shows. */
    private @Nullable LastCall findSuccess(Step step, StepOutcome outcome) {
        return outcome.result() instanceof StepResult.Value(Object value, Permit permit)
                        && value != null
                        && permit.allows(Permit.DELETE)
                        && !outcome.report().hasProblems()
                        && states.external().methodFor(step).phase()
                                instanceof ExternalPhase.Idle(ExternalPhase.Succeeded last, boolean triggered)
                        && !triggered
                        && last.dueAt() instanceof Instant dueAt
                        && outcome.report().requeue().equals(Requeue.at(dueAt))
                        && PlainCopy.of(value).isPresent()
                ? new LastCall(step, last.inputs(), value, ResultCodec.digest(value), dueAt)
                : null;
    }

    /** Returns when the next of these resyncs is due. */
    public Requeue requeue() {
        return calls.stream().map(call -> Requeue.at(call.dueAt())).reduce(Requeue.NEVER, Requeue::and);
    }

    /** Returns when the next resync is due, or the reconciliation that ends them. */
    public Requeue nextRun() {
        return requeue().and(Requeue.at(expiry));
    }

    /** Returns when the last reconciliation has asked to be repeated for any other reason. */
    public Requeue otherTimers() {
        return otherTimers;
    }

    public Map<String, String> observedArguments() {
        return observedArguments;
    }

    /**
     * Ends a reconciliation that has not changed the resource. Returns whether the next resyncs may run alone.
     *
     * @param report without {@link #requeue}
     */
    public boolean finish(HasMetadata resource, Report report, Map<String, String> arguments, Instant now) {
        resourceVersion = resource.getMetadata().getResourceVersion();
        otherTimers = report.requeue();
        observedArguments = arguments;
        expiry = otherTimers.time() instanceof Instant time && time.isBefore(now.plus(MAX_AGE))
                ? time
                : now.plus(MAX_AGE);
        return !calls.isEmpty()
                && !report.hasProblems()
                && report.warnings().isEmpty()
                && otherTimers.equals(Requeue.at(otherTimers.time()))
                && report.actions().stream()
                        .allMatch(action -> calls.stream()
                                .anyMatch(call -> call.step().name().equals(action.method())));
    }

    /** Calls the methods that are due, until one of them has anything but its last result. */
    public Result run(CurrentResource resource, Instant now) {
        if (!now.isBefore(expiry)
                || !isUnchanged(resource)
                || !(operator.preparation().checks().applyDefaults(resource.get())
                        instanceof SpecChecks.Accepted(HasMetadata defaulted))) {
            return new Result(false, Report.EMPTY);
        }
        Report done = Report.EMPTY;
        for (int i = 0; i < calls.size(); i++) {
            LastCall last = calls.get(i);
            if (!now.isBefore(last.dueAt())) {
                StepOutcome outcome = call(last.step(), resource, defaulted, now);
                done = done.and(outcome.report().effects());
                if (!(findSuccess(last.step(), outcome) instanceof LastCall next && last.isRepeatedBy(next))) {
                    return new Result(false, done);
                }
                calls.set(i, next);
            }
        }
        return new Result(!done.actions().isEmpty() && isUnchanged(resource), done);
    }

    private boolean isUnchanged(CurrentResource resource) {
        return resourceVersion.equals(resource.get().getMetadata().getResourceVersion());
    }

    private StepOutcome call(Step step, CurrentResource resource, HasMetadata defaulted, Instant now) {
        ObjectSteps objects = operator.objects();
        StepScope scope = new StepScope(defaulted, now, new StoredResults(resource, defaulted, states, objects));
        Report sources = sourcesOf(step)
                .run(
                        scope,
                        source -> Optional.of(operator.resolver()
                                .withArguments(
                                        source,
                                        scope,
                                        arguments -> objects.runReadOnly(arguments, scope, resource.get()))));
        return sources.hasProblems()
                ? StepOutcome.unavailable(sources.problems().getFirst())
                : operator.resolver()
                        .withArguments(
                                step, scope, arguments -> states.external().run(arguments, scope));
    }
}
