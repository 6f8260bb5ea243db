package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Done;
import io.davit.operator.Events;
import io.davit.operator.HomeCluster;
import io.davit.operator.Now;
import io.davit.operator.TaskState;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.event.SecretMask;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Decides what a method receives from the results of earlier steps, or why it cannot be called yet. */
public final class ArgumentResolver {

    /** What a step does with its arguments. */
    @FunctionalInterface
    public interface Body {
        StepOutcome run(Arguments arguments) throws Exception;
    }

    private sealed interface Argument {}

    /** @param cause see {@link Arguments#cause} */
    private record Resolved(
            Object value, Permit permit, @Nullable Problem cause) implements Argument {

        static Resolved of(Object value, Permit permit) {
            return new Resolved(value, permit, null);
        }

        static Resolved known(Object value) {
            return of(value, Permit.DELETE);
        }

        static Resolved guessed(Object value) {
            return of(value, Permit.UPDATE);
        }
    }

    private record Blocked(Problem cause, boolean inherited) implements Argument {}

    private final OperatorPlan plan;
    private final ReadinessRules readiness;
    private final UnaryOperator<Object> copier;
    private final Events events;
    private final HomeCluster home;

    /** @param copier copies results, so that a method can modify neither the cache nor the arguments of another */
    public ArgumentResolver(
            OperatorPlan plan,
            ReadinessRules readiness,
            UnaryOperator<Object> copier,
            Events events,
            HomeCluster home) {
        this.plan = plan;
        this.readiness = readiness;
        this.copier = copier;
        this.events = events;
        this.home = home;
    }

    /**
     * Runs the body if all arguments are available. The outcome includes its failure, and the time for which the
     * method waits with {@link Now#reached}.
     */
    public StepOutcome withArguments(Step step, StepScope scope, Body body) {
        return withArguments(step, scope, Gates.ENFORCED, body);
    }

    public StepOutcome withArguments(Step step, StepScope scope, Gates gates, Body body) {
        Now now = Now.at(scope.now());
        StepOutcome outcome;
        try {
            outcome = switch (resolve(step, scope, gates, now)) {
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
        return resolve(step, scope, Gates.ENFORCED);
    }

    public Resolution resolve(Step step, StepScope scope, Gates gates) throws Exception {
        return resolve(step, scope, gates, Now.at(scope.now()));
    }

    private Resolution resolve(Step step, StepScope scope, Gates gates, Now now) throws Exception {
        List<Object> values = new ArrayList<>(step.inputs().size());
        StepResult target = step.isInTarget() ? scope.resultOf(step.targetMethod()) : null;
        if (target instanceof StepResult.Unknown unknown) {
            return new Resolution.Blocked(unknown.cause(), true);
        }
        Permit permit = target == null ? Permit.DELETE : target.permit();
        Problem cause = null;
        for (Input input : step.inputs()) {
            switch (resolve(step, input, scope, gates, now)) {
                case Blocked blocked -> {
                    return new Resolution.Blocked(blocked.cause(), blocked.inherited());
                }

                case Resolved resolved -> {
                    values.add(resolved.value());
                    permit = permit.and(resolved.permit());
                    cause = resolved.cause() == null ? cause : resolved.cause();
                }
            }
        }
        UnreadableObjects.requireReadable(values);
        SecretMask.add(scope.resource(), values);
        return new Arguments(step, values, permit, cause);
    }

    private Argument resolve(Step step, Input input, StepScope scope, Gates gates, Now now) throws Exception {
        return switch (input) {
            case Input.Resource ignored ->
                Resolved.of(scope.resource(), scope.hasCurrentSpec() ? Permit.DELETE : Permit.COMPARE);
            case Input.Time ignored -> Resolved.known(now);
            case Input.EventRecorderInput ignored -> Resolved.known(events);
            case Input.HomeClusterInput ignored -> Resolved.known(home);
            case Input.ProblemsInput ignored -> Resolved.known(Outcomes.problems(scope.finalReport()));
            case Input.Progress placeholder -> Resolved.known(placeholder);
            case Input.ExternalIdentityInput placeholder -> Resolved.known(placeholder);
            case Input.MemberInput placeholder -> Resolved.known(placeholder);
            case Input.DisruptionInput placeholder -> Resolved.known(placeholder);
            case Input.Live(String source, Cardinality cardinality) ->
                resolveItems(
                        step,
                        new Input.Result(source, cardinality, false),
                        scope,
                        scope.allLiveObjectsOf(plan.step(source)),
                        Permit.DELETE);
            case Input.AdmissionInput ignored ->
                throw new IllegalStateException(step + " can be called only during admission");
            case Input.TaskStateInput(String task) ->
                scope.taskStateOf(task) instanceof TaskState<?> state
                        ? Resolved.known(state)
                        : waitFor(step, "Waiting", task);
            case Input.Previous(Cardinality cardinality) ->
                Resolved.known(copy(scope.previousResultOf(step), cardinality));
            case Input.Result result -> resolveResult(step, result, scope, gates);
            case Input.OutcomeInput(Input.Result result) -> resolveOutcome(step, result, scope, gates);
        };
    }

    private Argument resolveOutcome(Step step, Input.Result input, StepScope scope, Gates gates) {
        // Without the standard conditions, nothing else would report it.
        if (step.role() == Role.REPORTED
                && scope.specProblem() instanceof Problem cause
                && !plan.writesStandardConditions()) {
            return Resolved.guessed(Outcomes.without(cause));
        }
        StepResult result = scope.resultOf(input.stepName());
        if (result instanceof StepResult.Unknown unknown) {
            return Resolved.guessed(Outcomes.without(unknown.cause()));
        }
        try {
            if (result instanceof StepResult.Absent absent) {
                UnreadableObjects.requireReadable(absent.others());
                Optional<Object> others = input.cardinality() == Cardinality.LIST
                        ? Optional.of(copy(absent.others(), Cardinality.LIST))
                        : Optional.empty();
                return Resolved.of(Outcomes.missing(absent, others), absent.permit());
            }
            return switch (resolveResult(step, input, scope, gates == Gates.WAIVED ? Gates.ENFORCED : gates)) {
                case Resolved repair
                when repair.cause() instanceof Problem cause -> Resolved.guessed(Outcomes.without(cause));
                case Resolved resolved -> Resolved.of(Outcomes.success(resolved.value()), resolved.permit());
                case Blocked blocked ->
                    Resolved.guessed(Outcomes.without(scope.withPodCause(input.stepName(), blocked.cause())));
            };
        } catch (Exception e) {
            // An object is unreadable, or its @Ready method has thrown.
            return Resolved.guessed(Outcomes.without(
                    Failure.of(scope.resource(), input.stepName(), e).problem()));
        }
    }

    private Argument resolveResult(Step step, Input.Result input, StepScope scope, Gates gates) throws Exception {
        List<?> lastResult = gates == Gates.WAIVED ? lastResultOfAwaitedCall(input, scope) : List.of();
        if (!lastResult.isEmpty()) {
            return resolveItems(step, input, scope, lastResult, Permit.DELETE);
        }
        return switch (scope.resultOf(input.stepName())) {
            case null -> resolveItems(step, input, scope, previousResult(input, scope), Permit.DELETE);
            case StepResult.Remaining left -> resolveItems(step, input, scope, left.items(), left.permit());
            case StepResult.Objects present -> resolveObjects(step, input, scope, gates, present);
            case StepResult.Value present -> resolveValue(step, input, present);
            case StepResult.Absent absent ->
                OptionalInputs.waitsWhileMissing(plan, input)
                        ? new Blocked(absent.cause(), false)
                        : resolveObjects(
                                step, input, scope, gates, new StepResult.Objects(absent.others(), absent.permit()));
            case StepResult.Unknown unknown ->
                OptionalInputs.waitsWhileUnknown(plan, input, scope)
                        ? resolveUnknown(step, input, scope, gates, unknown)
                        : lastKnown(plan.step(input.stepName()), scope);
        };
    }

    /** It is no guess, because a method that requires an external call or a task is never applied without its result. */
    private List<?> lastResultOfAwaitedCall(Input.Result input, StepScope scope) {
        Step source = plan.step(input.stepName());
        if ((source.role() != Role.EXTERNAL && source.role() != Role.TASK)
                || !OptionalInputs.isRequired(plan, input)
                || scope.resultOf(source.name()) instanceof StepResult.Present) {
            return List.of();
        }
        return source.isVoid() ? List.of(Done.INSTANCE) : previousResult(input, scope);
    }

    private Argument resolveObjects(
            Step step, Input.Result input, StepScope scope, Gates gates, StepResult.Objects present) throws Exception {
        if (gates == Gates.ENFORCED && input.requiresReady() && present.procedure() instanceof Problem progress) {
            return new Blocked(progress, true);
        }
        return resolveItems(
                step,
                gates == Gates.WAIVED ? withoutReadiness(input) : input,
                scope,
                present.objects(),
                OptionalInputs.permitPassedOn(plan.step(input.stepName()), present));
    }

    private Argument resolveValue(Step step, Input.Result input, StepResult.Value present) {
        Step source = plan.step(input.stepName());
        Object value = present.value();
        if (value != null
                && (source.role() == Role.DERIVED
                        || KubernetesResource.class.isAssignableFrom(
                                source.resultShape().type()))) {
            value = copier.apply(value);
        }
        Permit permit = OptionalInputs.permitPassedOn(source, present);
        if (input.cardinality() == Cardinality.OPTIONAL) {
            return Resolved.of(value instanceof Optional<?> ? value : Optional.ofNullable(value), permit);
        }
        return value == null ? waitFor(step, "Waiting", input.stepName()) : Resolved.of(value, permit);
    }

    private Argument resolveUnknown(
            Step step, Input.Result input, StepScope scope, Gates gates, StepResult.Unknown unknown) throws Exception {
        Blocked blocked = new Blocked(unknown.cause(), true);
        Fallback fallback = gates == Gates.WAIVED ? Fallback.LIVE_OBJECTS : Fallback.of(plan, step, input, unknown);
        if (fallback == Fallback.WAIT) {
            return blocked;
        }
        Step source = plan.step(input.stepName());
        List<?> existing = source.isVoid()
                ? List.of(Done.INSTANCE)
                : unknown instanceof StepResult.HeldBack held ? held.items() : previousResult(input, scope);
        if (fallback == Fallback.CREATE_ONLY) {
            return resolveItems(step, input, scope, existing, Permit.UPDATE) instanceof Resolved live
                    ? new Resolved(live.value(), Permit.CREATE, unknown.cause())
                    : blocked;
        }
        // That no object exists is a fact about the running system. That there is no value is not.
        boolean needsItem = OptionalInputs.isRequired(plan, input)
                || (source.role() != Role.DESIRED && OptionalInputs.mayReturnNone(source));
        return existing.isEmpty() && needsItem
                ? blocked
                : resolveItems(step, withoutReadiness(input), scope, existing, Permit.UPDATE);
    }

    private Argument lastKnown(Step source, StepScope scope) {
        List<?> previous = scope.previousResultOf(source);
        return Resolved.of(
                copy(previous, Cardinality.OPTIONAL),
                previous.isEmpty() ? OptionalInputs.permitWithout(plan, source, scope) : Permit.DELETE);
    }

    private List<?> previousResult(Input.Result input, StepScope scope) {
        return scope.previousResultOf(plan.step(input.stepName()));
    }

    private static Input.Result withoutReadiness(Input.Result input) {
        return new Input.Result(input.stepName(), input.cardinality(), false);
    }

    private Argument resolveItems(Step step, Input.Result input, StepScope scope, List<?> all, Permit permit)
            throws Exception {
        UnreadableObjects.requireReadable(all);
        List<?> items = input.requiresReady() ? ReplacedPods.removeFrom(all) : all;
        if (input.requiresReady()) {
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
                : Resolved.of(copy(items, input.cardinality()), permit);
    }

    private Object copy(List<?> items, Cardinality cardinality) {
        List<Object> copies = new ArrayList<>(items.size());
        for (Object each : items) {
            copies.add(each instanceof KubernetesResource ? copier.apply(each) : each);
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
