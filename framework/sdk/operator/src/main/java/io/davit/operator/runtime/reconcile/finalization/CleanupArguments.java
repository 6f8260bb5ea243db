package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.Events;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.external.ExternalMethod;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.placement.ClusterObjects;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Resolution;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Collects the inputs of a {@code @Cleanup} method from live objects, stored copies and stored results. */
public record CleanupArguments(
        OperatorPlan plan,
        CleanupRules rules,
        ArgumentResolver resolver,
        MethodInvoker invoker,
        Placements placements,
        Events events) {

    /** @param permit the weakest of the inputs, whose cause is in the report */
    record Collected(StepScope scope, Permit permit, Report report) {}

    Collected collect(
            Step cleanup, HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
        return new Search(cleanup, resource, state, tasks, now).run();
    }

    /** A walk through the methods on which one cleanup depends. It calls none after the first unknown result. */
    private final class Search {
        private final Step cleanup;
        private final ExternalState state;
        private final Map<String, TaskMethod> tasks;

        private final StepScope scope;
        private Permit permit = Permit.DELETE;

        Search(Step cleanup, HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
            this.cleanup = cleanup;
            this.state = state;
            this.tasks = tasks;
            this.scope = new StepScope(
                    resource,
                    now,
                    step -> step.role() == Role.DESIRED ? withSavedCopies(step, liveObjects(step)) : List.of());
        }

        Collected run() {
            Report report = MethodWalk.ofInputs(plan, cleanup, this::isCalled).run(scope, this::visit);
            return new Collected(scope, permit, report);
        }

        private Optional<StepOutcome> visit(Step step) {
            if (!permit.allows(Permit.DELETE)) {
                return Optional.empty();
            }
            StepOutcome outcome = find(step);
            permit = outcome.result().permit();
            return Optional.of(outcome);
        }

        private boolean isCalled(Step step) {
            return switch (step.role()) {
                case RELATED, DERIVED -> true;
                case EXTERNAL ->
                    state.lastResult(step, scope.resource()).isEmpty()
                            && rules.mustRepeat(step, cleanup, state.store().currentState());
                default -> false;
            };
        }

        private StepOutcome find(Step step) {
            return switch (step.role()) {
                case DESIRED -> found(withSavedCopies(step, liveObjects(step)));
                case RELATED -> findRelated(step);
                case DERIVED -> derive(step);
                case EXTERNAL -> isCalled(step) ? repeatCall(step) : found(lastResult(step));
                case TASK ->
                    found(Objects.requireNonNull(tasks.get(step.name())).latestResult(scope.resource()).stream()
                            .toList());
                default -> found(List.of());
            };
        }

        private List<?> liveObjects(Step step) {
            return clusterOf(step)
                    .<List<?>>map(cluster -> cluster.desired().liveObjects(scope.resource(), step))
                    .orElse(List.of());
        }

        /** The stored copies stand in for the objects in a target that is unavailable. */
        private Optional<ClusterObjects> clusterOf(Step step) {
            return step.isInTarget()
                            && !state.copies().withSavedCopies(step, List.of()).isEmpty()
                    ? placements.findAvailableClusterOf(step, scope.resource())
                    : placements.clusterForCleanup(step, scope.resource());
        }

        private static StepOutcome found(List<?> items) {
            return StepOutcome.of(new StepResult.Remaining(items));
        }

        private StepOutcome unknown(Step step, Report cause) {
            String message = "waits for the result of %s; to skip the cleanup, run %s %s=Retain"
                    .formatted(
                            step.name(),
                            Commands.annotate(scope.resource()),
                            DeletionPolicy.DELETION_POLICY_ANNOTATION);
            return StepOutcome.unavailable(new Problem(cleanup.name(), Severity.WAITING, "Waiting", message))
                    .after(cause);
        }

        private StepOutcome unknown(Step step, Exception thrown) {
            return unknown(
                    step, Failure.of(scope.resource(), step.name(), thrown).report());
        }

        private List<?> withSavedCopies(Step step, List<?> live) {
            if (live.isEmpty()) {
                requireSavedCopies(step);
            }
            return state.copies().withSavedCopies(step, live);
        }

        private void requireSavedCopies(Step step) {
            if (rules.externalPlan().cleanupCredentialSteps().anyMatch(step::equals)) {
                state.guard().requireKnown(scope.resource());
            }
        }

        private StepOutcome findRelated(Step step) {
            List<?> live = List.of();
            Optional<ClusterObjects> cluster = clusterOf(step);
            try {
                if (cluster.isPresent() && resolver.resolve(step, scope) instanceof Arguments arguments) {
                    live = switch (cluster.get()
                            .related()
                            .resolve(arguments, invoker.callForValue(arguments), invoker.qualifiedName(step))
                            .result()) {
                        case StepResult.Objects found -> found.objects();
                        case StepResult.Absent absent -> absent.others();
                        default -> List.of();
                    };
                }
            } catch (NotLeadingException | KubernetesClientException e) {
                throw e; // the object may exist
            } catch (Exception e) {
                List<?> saved = withSavedCopies(step, List.of());
                return saved.isEmpty() ? unknown(step, e) : found(saved);
            }
            return found(withSavedCopies(step, live));
        }

        /** A method whose required input is gone has no value. That of a method that throws is unknown. */
        private StepOutcome derive(Step step) {
            try {
                return found(
                        resolver.resolve(step, scope) instanceof Arguments arguments
                                ? Arguments.asList(invoker.callForValue(arguments))
                                : List.of());
            } catch (Exception e) {
                return unknown(step, e);
            }
        }

        private StepOutcome repeatCall(Step step) {
            try {
                return switch (resolver.resolve(step, scope)) {
                    case Arguments arguments -> repeatCall(arguments);
                    case Resolution.Blocked blocked -> {
                        events.warning(
                                scope.resource(),
                                "ResultMissing",
                                "the cleanup runs without the result of %s: %s"
                                        .formatted(step.name(), blocked.cause().message()));
                        yield found(List.of());
                    }
                };
            } catch (Exception e) {
                return Failure.of(scope.resource(), cleanup.name(), e).outcome();
            }
        }

        private StepOutcome repeatCall(Arguments arguments) {
            Step step = arguments.step();
            ExternalMethod method = state.methodFor(step);
            StepOutcome outcome = method.run(arguments, scope.now());
            if (outcome.result() instanceof StepResult.Present
                    || (!method.isPostponed() && rules.isRepetitionFutile(method.phase()))) {
                return found(lastResult(step)).after(outcome.report().withoutProblems());
            }
            return unknown(step, outcome.report());
        }

        private List<?> lastResult(Step step) {
            return state.lastResult(step, scope.resource())
                    .<List<?>>map(Arguments::asList)
                    .orElse(List.of());
        }
    }
}
