package io.davit.operator.runtime.reconcile.finalization;

import io.davit.operator.Events;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.external.ExternalMethod;
import io.davit.operator.runtime.reconcile.external.ExternalState;
import io.davit.operator.runtime.reconcile.related.RelatedObjects;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Resolution;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.reconcile.task.TaskMethod;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Collects the inputs of a {@code @Cleanup} method from live objects, stored copies and stored results. */
public record CleanupArguments(
        OperatorPlan plan,
        CleanupRules rules,
        ArgumentResolver resolver,
        MethodInvoker invoker,
        DependentCaches dependents,
        RelatedObjects related,
        Events events) {

    /** @param report has a problem if an input is still unknown */
    record Collected(StepScope scope, Report report) {}

    private record Found(List<?> items, Report report) {
        static Found of(List<?> items) {
            return new Found(items, Report.EMPTY);
        }
    }

    Collected collect(
            Step cleanup, HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
        Search search = new Search(cleanup, resource, state, tasks, now);
        return new Collected(search.scope, search.collectInputs(cleanup));
    }

    /** A depth-first search through the methods on which one cleanup depends. */
    private final class Search {
        private final Step cleanup;
        private final ExternalState state;
        private final Map<String, TaskMethod> tasks;
        private final Map<String, List<?>> itemsByMethod = new HashMap<>();
        private final StepScope scope;

        Search(Step cleanup, HasMetadata resource, ExternalState state, Map<String, TaskMethod> tasks, Instant now) {
            this.cleanup = cleanup;
            this.state = state;
            this.tasks = tasks;
            this.scope = new StepScope(resource, now, step -> itemsByMethod.getOrDefault(step.name(), List.of()));
        }

        Report collectInputs(Step step) {
            Report report = Report.EMPTY;
            for (String name : step.inputStepNames().toList()) {
                if (!report.hasProblems() && !itemsByMethod.containsKey(name)) {
                    Found found = find(plan.step(name));
                    itemsByMethod.put(name, found.items());
                    report = report.and(found.report());
                }
            }
            return report;
        }

        private Found find(Step step) {
            return switch (step.role()) {
                case DESIRED ->
                    Found.of(withSavedCopies(step, dependents.listDependents(scope.resource(), step)));
                case RELATED -> afterInputs(step, this::findRelated);
                case DERIVED -> afterInputs(step, this::derive);
                case EXTERNAL ->
                    state.lastResult(step, scope.resource()).isEmpty()
                                    && rules.mustRepeat(
                                            step, cleanup, state.store().currentState())
                            ? afterInputs(step, this::repeatCall)
                            : Found.of(lastResult(step));
                case TASK ->
                    Found.of(Objects.requireNonNull(tasks.get(step.name())).latestResult(scope.resource()).stream()
                            .toList());
                default -> Found.of(List.of());
            };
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

        private Found afterInputs(Step step, Function<Step, Found> finder) {
            Report inputs = collectInputs(step);
            Found found = inputs.hasProblems() ? Found.of(List.of()) : finder.apply(step);
            return new Found(found.items(), inputs.and(found.report()));
        }

        private Found findRelated(Step step) {
            List<?> live = List.of();
            try {
                if (resolver.resolve(step, scope) instanceof Arguments arguments) {
                    live = switch (related.resolve(
                                    arguments, invoker.callForValue(arguments), invoker.qualifiedName(step))
                            .result()) {
                        case StepResult.Objects found -> found.objects();
                        case StepResult.Absent absent -> absent.others();
                        default -> List.of();
                    };
                }
            } catch (NotLeadingException | KubernetesClientException e) {
                throw e; // the object may exist
            } catch (Exception e) {
                live = List.of(); // an object on the way to it is gone
            }
            return Found.of(withSavedCopies(step, live));
        }

        /** A method that waits or stalls has no value for this resource. Any other failure may pass. */
        private Found derive(Step step) {
            try {
                return Found.of(
                        resolver.resolve(step, scope) instanceof Arguments arguments
                                ? Arguments.asList(invoker.callForValue(arguments))
                                : List.of());
            } catch (Waiting | Stalled e) {
                return Found.of(List.of());
            } catch (Exception e) {
                return new Found(
                        List.of(), Failure.of(scope.resource(), step.name(), e).report());
            }
        }

        private Found repeatCall(Step step) {
            try {
                return switch (resolver.resolve(step, scope)) {
                    case Arguments arguments -> repeatCall(arguments);
                    case Resolution.Blocked blocked -> {
                        events.warning(
                                scope.resource(),
                                "ResultMissing",
                                "the cleanup runs without the result of %s: %s"
                                        .formatted(step.name(), blocked.cause().message()));
                        yield Found.of(List.of());
                    }
                };
            } catch (Exception e) {
                return new Found(
                        List.of(),
                        Failure.of(scope.resource(), cleanup.name(), e).report());
            }
        }

        private Found repeatCall(Arguments arguments) {
            Step step = arguments.step();
            ExternalMethod method = state.methodFor(step);
            Outcome outcome = method.run(arguments, scope.now());
            if (outcome.result() instanceof StepResult.Present || rules.isRepetitionFutile(method.phase())) {
                return new Found(lastResult(step), outcome.report().withoutProblems());
            }
            String message = "waits for the result of %s; to skip the cleanup, set the annotation %s to Retain"
                    .formatted(step.name(), DeletionPolicy.DELETION_POLICY_ANNOTATION);
            return new Found(
                    List.of(),
                    outcome.report().and(Report.of(new Problem(cleanup.name(), Severity.WAITING, "Waiting", message))));
        }

        private List<?> lastResult(Step step) {
            return state.lastResult(step, scope.resource())
                    .<List<?>>map(Arguments::asList)
                    .orElse(List.of());
        }
    }
}
