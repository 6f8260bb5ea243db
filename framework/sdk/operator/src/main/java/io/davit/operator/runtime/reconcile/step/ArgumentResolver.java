package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Done;
import io.davit.operator.Events;
import io.davit.operator.Now;
import io.davit.operator.TaskState;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Decides what a method receives from the results of earlier steps, or why it cannot be called yet. */
public final class ArgumentResolver {

    /** What a step does with its arguments. */
    @FunctionalInterface
    public interface Body {
        Outcome run(Arguments arguments) throws Exception;
    }

    private sealed interface Argument {}

    private record Resolved(Object value, boolean complete) implements Argument {}

    private record ForRepair(Object value, Problem cause) implements Argument {}

    private record Blocked(Problem cause, boolean inherited) implements Argument {}

    private final OperatorPlan plan;
    private final ReadinessRules readiness;
    private final UnaryOperator<HasMetadata> copier;
    private final Events events;

    /** @param copier copies cached objects, so that methods cannot modify the cache */
    public ArgumentResolver(
            OperatorPlan plan, ReadinessRules readiness, UnaryOperator<HasMetadata> copier, Events events) {
        this.plan = plan;
        this.readiness = readiness;
        this.copier = copier;
        this.events = events;
    }

    /**
     * Runs the body if all arguments are available. The outcome includes its failure, and the time for which the
     * method waits with {@link Now#reached}.
     */
    public Outcome withArguments(Step step, StepScope scope, Body body) {
        Now now = Now.at(scope.now());
        Outcome outcome;
        try {
            outcome = switch (resolve(step, scope, now)) {
                case Arguments arguments -> body.run(arguments);
                case Resolution.Blocked blocked -> blocked.outcome();
            };
        } catch (Exception e) {
            outcome = Failure.of(scope.resource(), step.name(), e).outcome();
        }
        return outcome.and(Requeue.at(now.next().orElse(null)));
    }

    /** @throws Exception from a {@code @Ready} method, or if an object is unreadable */
    public Resolution resolve(Step step, StepScope scope) throws Exception {
        return resolve(step, scope, Now.at(scope.now()));
    }

    private Resolution resolve(Step step, StepScope scope, Now now) throws Exception {
        List<Object> values = new ArrayList<>(step.inputs().size());
        boolean complete = true;
        Problem heldBy = null;
        for (Input input : step.inputs()) {
            switch (resolve(step, input, scope, now)) {
                case Blocked blocked -> {
                    return new Resolution.Blocked(blocked.cause(), blocked.inherited());
                }
                case ForRepair repair -> {
                    values.add(repair.value());
                    complete = false;
                    heldBy = repair.cause();
                }
                case Resolved resolved -> {
                    values.add(resolved.value());
                    complete &= resolved.complete();
                }
            }
        }
        UnreadableObjects.requireReadable(values);
        return new Arguments(step, values, complete, heldBy);
    }

    private Argument resolve(Step step, Input input, StepScope scope, Now now) throws Exception {
        return switch (input) {
            case Input.Resource ignored -> new Resolved(scope.resource(), true);
            case Input.Time ignored -> new Resolved(now, true);
            case Input.EventRecorderInput ignored -> new Resolved(events, true);
            case Input.Progress placeholder -> new Resolved(placeholder, true);
            case Input.ExternalIdentityInput placeholder -> new Resolved(placeholder, true);
            case Input.MemberInput placeholder -> new Resolved(placeholder, true);
            case Input.DisruptionInput placeholder -> new Resolved(placeholder, true);
            case Input.Live(String source, Cardinality cardinality) ->
                resolveItems(
                        step,
                        new Input.Result(source, cardinality, false),
                        scope,
                        scope.previousResultOf(plan.step(source)),
                        true);
            case Input.AdmissionInput ignored ->
                throw new IllegalStateException(step + " can be called only during admission");
            case Input.TaskStateInput(String task) ->
                scope.taskStateOf(task) instanceof TaskState<?> state
                        ? new Resolved(state, true)
                        : waitFor(step, "Waiting", task);
            case Input.Previous(Cardinality cardinality) ->
                new Resolved(copy(scope.previousResultOf(step), cardinality), true);
            case Input.Result result -> resolveResult(step, result, scope);
        };
    }

    private Argument resolveResult(Step step, Input.Result input, StepScope scope) throws Exception {
        Step source = plan.step(input.stepName());
        boolean optional = input.cardinality() == Cardinality.OPTIONAL;
        boolean required = !optional
                || (source.role() == Role.RELATED && source.relatedAnnotation().required());
        StepResult result = scope.resultOf(source.name());
        if (result == null) {
            return resolveItems(step, input, scope, scope.previousResultOf(source), true);
        }
        return switch (result) {
            case StepResult.Objects present
            when input.requiresReady() && present.procedure() instanceof Problem progress ->
                new Blocked(progress, true);
            case StepResult.Objects present -> resolveItems(step, input, scope, present.objects(), present.complete());
            case StepResult.Value(Object value, boolean complete)
            when optional ->
                new Resolved(value instanceof Optional<?> wrapped ? wrapped : Optional.ofNullable(value), complete);
            case StepResult.Value(Object value, boolean complete) ->
                value == null ? waitFor(step, "Waiting", source.name()) : new Resolved(value, complete);
            case StepResult.Absent absent ->
                required ? new Blocked(absent.cause(), false) : new Resolved(Optional.empty(), true);
            case StepResult.HeldBack held
            when required && repairs(step) ->
                resolveItems(step, input, scope, held.objects(), false) instanceof Resolved live
                        ? new ForRepair(live.value(), held.cause())
                        : new Blocked(held.cause(), true);
            case StepResult.Unknown unknown
            when required && source.role() == Role.OBSERVED && step.role() == Role.DESIRED ->
                new ForRepair(Done.INSTANCE, unknown.cause());
            case StepResult.Unknown unknown
            when required || input.requiresReady() -> new Blocked(unknown.cause(), true);
            case StepResult.Unknown ignored -> {
                List<?> previous = scope.previousResultOf(source);
                yield new Resolved(copy(previous, Cardinality.OPTIONAL), !previous.isEmpty());
            }
        };
    }

    /** Returns whether a method recreates its missing objects while a change of its inputs is held back. A Job could act on that change. */
    private boolean repairs(Step step) {
        return step.role() == Role.DESIRED
                && !step.kinds().contains(Job.class)
                && (step.kinds().equals(List.of(Pod.class)) || plan.has(Role.GUARD) || plan.has(Role.OBSERVED));
    }

    private Argument resolveItems(Step step, Input.Result input, StepScope scope, List<?> items, boolean complete)
            throws Exception {
        UnreadableObjects.requireReadable(items);
        if (input.requiresReady() && step.role() != Role.CLEANUP) {
            for (Object each : items) {
                Optional<Problem> unready =
                        readiness.findArgumentProblem(scope, plan.step(input.stepName()), (HasMetadata) each, step);
                if (unready.isPresent()) {
                    return new Blocked(unready.get(), false);
                }
            }
        }
        return input.cardinality() == Cardinality.ONE && items.isEmpty()
                ? waitFor(step, "Missing", input.stepName())
                : new Resolved(copy(items, input.cardinality()), complete);
    }

    private Object copy(List<?> items, Cardinality cardinality) {
        List<Object> copies = new ArrayList<>(items.size());
        for (Object each : items) {
            copies.add(
                    each instanceof HasMetadata object && object.getMetadata() instanceof ObservedMeta
                            ? copier.apply(object)
                            : each);
        }
        return switch (cardinality) {
            case ONE -> copies.getFirst();
            case OPTIONAL -> copies.isEmpty() ? Optional.empty() : Optional.of(copies.getFirst());
            case LIST -> Collections.unmodifiableList(copies);
        };
    }

    private static Blocked waitFor(Step step, String reason, String source) {
        return new Blocked(new Problem(step.name(), Severity.WAITING, reason, "waits for " + source), false);
    }
}
