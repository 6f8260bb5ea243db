package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.diagnosis.Diagnosis;
import io.davit.operator.runtime.reconcile.disruption.Members;
import io.davit.operator.runtime.reconcile.external.Effects;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.placement.Moves;
import io.davit.operator.runtime.reconcile.reuse.Reuse;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.MethodInvoker;
import io.davit.operator.runtime.reconcile.step.MethodWalk;
import io.davit.operator.runtime.reconcile.step.ReadinessRules;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.SpecChecks;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusContent;
import io.davit.operator.runtime.status.StatusTolerance;
import io.davit.operator.runtime.status.StatusWrite;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles an existing resource: prepares it, runs each method's step, disrupts at most one member, prunes undesired objects and writes the status.
 * A method that fails or waits leaves its objects unchanged and does not block independent methods.
 *
 * <p>The order of the writes is what makes a crash at any point safe. External calls and tasks are behind {@link Effects},
 * guarded members behind {@link Members}, and paced rollouts behind {@link UpdatePolicy}.
 */
public record Reconciliation(
        OperatorPlan plan,
        Preparation preparation,
        ArgumentResolver resolver,
        MethodInvoker invoker,
        ObjectSteps objects,
        Observer observer,
        Effects.Factory effectsFactory,
        Members.Factory membersFactory,
        UpdatePolicy updatePolicy,
        ReadinessRules readiness,
        Diagnosis diagnosis,
        StatusWriter<HasMetadata> statusWriter) {

    /**
     * @param mayDelayMessage whether the status is not written if only the message of {@code Ready} has changed
     * @param lastProgress when a dependent that is not ready last changed its status, if that is known
     * @param reportConflicts whether a conflict is reported as a failure instead of restarting the reconciliation
     */
    public record Occasion(
            Instant now,
            Reuse reuse,
            Resyncs resyncs,
            boolean mayDelayMessage,
            @Nullable Instant lastProgress,
            boolean reportConflicts) {}

    /** @param updated the response to the status write, if there was one */
    public record Result(
            Optional<HasMetadata> updated,
            Map<String, String> observedArguments,
            Report report,
            boolean messageDelayed) {}

    public Result run(CurrentResource resource, MethodStates states, Occasion occasion) {
        Members members = membersFactory.open(resource, states.members());
        Effects effects = effectsFactory.open(resource, states.external(), states.tasks(), occasion.now());
        return new Run(resource, states, occasion, effects, members).run();
    }

    /** Combines the outcomes of one reconciliation's steps. {@link #run} gives the order, and the methods below it the details. */
    private final class Run {
        private final CurrentResource resource;
        private final MethodStates states;
        private final Instant now;
        private final Occasion occasion;
        private final Effects effects;
        private final Members members;
        private final Map<String, String> observedArguments = new LinkedHashMap<>();
        private UpdatePolicy.Pass updates = UpdatePolicy.Pass.NONE;
        private Report report = Report.EMPTY;

        Run(CurrentResource resource, MethodStates states, Occasion occasion, Effects effects, Members members) {
            this.resource = resource;
            this.states = states;
            this.now = occasion.now();
            this.occasion = occasion;
            this.effects = effects;
            this.members = members;
        }

        Result run() {
            add(effects.advance());
            if (Annotations.isPaused(resource.get())) {
                return pause();
            }
            Preparation.Result prepared = preparation.run(resource, states, now);
            add(prepared.rejection());
            attempt("adoption", () -> occasion.reuse().adopt(() -> objects.adoptExisting(resource.get())));
            if (!(prepared.resource() instanceof HasMetadata accepted)) {
                return reportRejection(prepared.rejection().problems().getFirst());
            }
            StepScope scope = begin(accepted, !prepared.rejection().hasProblems());
            prepared.rejection().problems().stream().findFirst().ifPresent(scope::setSpecProblem);

            effects.beforeMethods(scope);
            attempt("rollout", updates::start);
            Observations observations = observer.begin(scope);
            runMethods(scope, observations);
            attemptWrite("state", () -> effects.afterMethods(scope));
            Report methodProblems = Report.EMPTY.withProblems(report.problems());

            attempt("members", () -> runProcedure(scope, observations));
            attempt("deletion", () -> prune(scope));
            // A failed observation precedes the members that wait for it.
            report = Report.of(List.of(methodProblems, observations.report(), report));

            checkReadiness(scope);
            if (plan.hasTargets()) {
                attempt("deletion", () -> finishMoves(scope));
            }
            return explainAndWriteStatus(scope);
        }

        private Result pause() {
            effects.pause();
            add(Report.of(Annotations.PAUSE));
            attemptWrite("state", () -> preparation.restoreFinalizers(resource, states));
            return writeStatus(begin(resource.get(), false), Diagnosis.Explained::asItIs);
        }

        /** No method can run, except those that take the problems or stand in for the standard conditions. */
        private Result reportRejection(Problem cause) {
            boolean standard = plan.writesStandardConditions();
            if ((standard && plan.steps().stream().noneMatch(Step::takesProblems)) || isUnreadable()) {
                return explainAndWriteStatus(begin(resource.get(), false));
            }
            StepScope scope = begin(
                    preparation.checks().applyDefaults(resource.get()) instanceof SpecChecks.Accepted defaulted
                            ? defaulted.resource()
                            : resource.get(),
                    false);
            add(MethodWalk.ofAll(plan)
                    .run(
                            scope,
                            step -> Optional.of(
                                    !standard && reportsOutcome(step) && !step.takesProblems()
                                            ? runReported(step, scope)
                                            : StepOutcome.of(new StepResult.Unavailable(cause)))));
            return explainAndWriteStatus(scope);
        }

        /** @param currentSpec whether the methods run, and with the spec that the resource has now */
        private StepScope begin(HasMetadata defaulted, boolean currentSpec) {
            StepScope scope =
                    new StepScope(defaulted, currentSpec, now, new StoredResults(resource, defaulted, states, objects));
            updates = updatePolicy.begin(resource, scope);
            return scope;
        }

        private void runMethods(StepScope scope, Observations observations) {
            DesiredRound round = new DesiredRound(updates);
            add(MethodWalk.ofAll(plan).run(scope, step -> {
                if (!step.role().takesMember()) {
                    observations.refreshInputsOf(step);
                }
                Optional<StepOutcome> outcome = runMethod(step, scope, round, observations);
                Report result = checkConflict(outcome.map(StepOutcome::report).orElse(Report.EMPTY));
                if (!result.actions().isEmpty() || (step.role() == Role.EXTERNAL && result.hasProblems())) {
                    observations.invalidate();
                }
                return outcome;
            }));
        }

        private Optional<StepOutcome> runMethod(
                Step step, StepScope scope, DesiredRound round, Observations observations) {
            return switch (step.role()) {
                case RELATED, DERIVED, DESIRED, PARTIAL -> Optional.of(runObjectStep(step, scope, round));
                case EXTERNAL ->
                    Optional.of(occasion.resyncs()
                            .takeOver(step, runStep(step, scope, arguments -> effects.runExternal(arguments, scope))));
                case REPORTED -> step.takesProblems() ? Optional.empty() : Optional.of(runReported(step, scope));
                case TASK -> Optional.of(effects.runTask(step, scope, () -> members.findDisruption(step)));
                case OBSERVED -> {
                    observations.observe(step);
                    yield Optional.empty();
                }
                default -> Optional.empty(); // called by other steps
            };
        }

        private StepOutcome runReported(Step step, StepScope scope) {
            return runStep(step, scope, arguments -> invoker.compute(arguments, scope));
        }

        private StepOutcome runObjectStep(Step step, StepScope scope, DesiredRound round) {
            ArgumentResolver.Body call = arguments -> step.selectsTarget()
                    ? objects.selectTarget(arguments, scope, resource.get(), this::recordPlacement)
                    : objects.run(arguments, scope, resource.get(), round, members.membership());
            StepOutcome outcome =
                    runStep(step, scope, arguments -> occasion.reuse().run(arguments, resource.get(), round, call));
            StepResult result = updates.qualify(step, outcome.result());
            Report rollback = catching(step.name(), () -> members.rollBackIfUnknown(step, result, scope));
            // The operator's own writes trigger no reconciliation.
            boolean outdatesArguments = !outcome.report().actions().isEmpty() && plan.isReadEarlier(step);
            return new StepOutcome(result, outcome.report().and(rollback))
                    .and(outdatesArguments ? Requeue.IMMEDIATELY : Requeue.NEVER);
        }

        private void recordPlacement(Map<String, String> annotations) {
            objects.placements().annotation().write(resource, annotations);
            effects.onResourcePatched();
        }

        private StepOutcome runStep(Step step, StepScope scope, ArgumentResolver.Body body) {
            return resolver.withArguments(step, scope, arguments -> {
                arguments.describe().forEach(observedArguments::putIfAbsent);
                return body.run(arguments);
            });
        }

        private Report runProcedure(StepScope scope, Observations observations) {
            return members.runProcedure(
                    scope,
                    observations,
                    task -> add(task, scope, effects.runTask(task, scope, Optional::empty)),
                    () -> effects.isTaskUnderWay(scope));
        }

        private Report prune(StepScope scope) {
            BooleanSupplier undesired = () -> objects.pruners().hasUndesired(resource.get(), scope);
            return occasion.reuse()
                    .prune(
                            undesired,
                            () -> objects.prune(
                                    resource.get(), scope, members.membership(), updates.retention(undesired)));
        }

        private void checkReadiness(StepScope scope) {
            plan.steps(Role.READY)
                    .filter(step -> step.inputStepNames()
                            .anyMatch(source -> plan.step(source).role() == Role.OBSERVED))
                    .forEach(step -> add(
                            step,
                            scope,
                            runStep(step, scope, arguments -> readiness.checkObservation(arguments, scope))));
            add(readiness.check(scope));
            for (Step step : plan.steps()) {
                // The members have caught up during this reconciliation, but other methods have waited for them.
                if (!report.hasProblems()
                        && scope.resultOf(step.name()) instanceof StepResult.Objects result
                        && result.procedure() instanceof Problem progress) {
                    add(Report.of(progress));
                }
            }
            if (!report.hasProblems()) {
                // A call that is not awaited can still keep a method from creating its objects.
                objects.findUnchecked(resource.get(), scope).stream()
                        .filter(method -> method.objects().isEmpty() && scope.isRunning(method.cause()))
                        .forEach(method -> add(Report.of(method.cause())));
            }
            if (!report.hasProblems()) {
                attempt("members", () -> members.confirmReadiness(scope));
            }
        }

        private Report finishMoves(StepScope scope) {
            return new Moves(objects.placements())
                    .finish(resource.get(), scope, !report.hasProblems(), this::recordPlacement);
        }

        private Result explainAndWriteStatus(StepScope scope) {
            return writeStatus(
                    scope,
                    found -> diagnosis.explain(
                            found, scope, resource.get(), members.membership(), occasion.lastProgress()));
        }

        private Result writeStatus(StepScope scope, Function<Report, Diagnosis.Explained> explanation) {
            ReportedStatus early = ReportedStatus.of(plan, scope, statusWriter);
            boolean presumedReady = presumeReady(scope);
            if (!presumedReady || early.complete()) {
                add(effects.validateStatus(early.status()));
            }
            attemptWrite("tasks", effects::beforeStatus);
            attempt("rollout", () -> updates.finish(presumedReady ? Optional.empty() : Optional.of(report.problems())));
            if (presumedReady && !early.complete() && !report.hasProblems()) {
                Optional<HasMetadata> updated = updates.condition()
                        .filter(any -> plan.writesStandardConditions())
                        .flatMap(pending -> statusWriter.addCondition(resource.get(), pending, now));
                return new Result(updated, observedArguments, report, false);
            }
            Diagnosis.Explained explained = explanation.apply(report);
            report = objects.placements().nameTargets(explained.report(), scope);
            ReportedStatus reported = reportDiagnosis(scope, explained, early);
            List<Condition> conditions = new ArrayList<>();
            if (plan.writesStandardConditions()) {
                effects.stateCondition().ifPresent(conditions::add);
                updates.condition()
                        .filter(own -> reported.conditions().stream()
                                .noneMatch(each -> own.getType().equals(each.getType())))
                        .ifPresent(conditions::add);
            }
            conditions.addAll(effects.taskConditions());
            conditions.addAll(reported.conditions());
            Object status = reported.status() != null
                    ? reported.status()
                    : effects.taskStatus().orElse(null);
            // The stored cause stays until this process has had its own look at the pods.
            StatusTolerance tolerance = !explained.complete()
                    ? StatusTolerance.REASON_AND_MESSAGE
                    : occasion.mayDelayMessage() ? StatusTolerance.MESSAGE : StatusTolerance.NONE;
            StatusWrite<HasMetadata> write = statusWriter.write(
                    resource.get(),
                    new StatusContent(
                            status,
                            conditions,
                            reported.exhaustive(),
                            report.problems(),
                            report.warnings(),
                            false,
                            tolerance),
                    now);
            add(Report.retrying(write.rejections()));
            add(effects.onStatusWritten(write));
            return new Result(write.updated(), observedArguments, report, write.delayed() && explained.complete());
        }

        /** A resource stays ready during the calls that follow a restart, and keeps a status that depends on them. */
        private boolean presumeReady(StepScope scope) {
            if (!scope.waitsOnlyForFirstCalls(report)) {
                states.presumedReadiness().reset();
                return false;
            }
            Optional<Requeue> presumed = states.presumedReadiness()
                    .check(
                            objects.findUnchecked(resource.get(), scope),
                            (step, object) -> readiness.isReady(scope, step, object),
                            now);
            presumed.ifPresent(next -> report = report.withoutProblems().and(next));
            return presumed.isPresent();
        }

        /** Calls the methods that take the problems, and again those whose {@code Outcome} has got a pod's cause. */
        private ReportedStatus reportDiagnosis(StepScope scope, Diagnosis.Explained explained, ReportedStatus early) {
            List<Step> steps = plan.steps(Role.REPORTED)
                    .filter(step -> step.takesProblems()
                            || (reportsOutcome(step)
                                    && scope.resultOf(step.name()) instanceof StepResult.Value
                                    && step.inputStepNames().anyMatch(explained.podCauses()::containsKey)))
                    .toList();
            if (steps.isEmpty() || Annotations.isPaused(resource.get()) || isUnreadable()) {
                return early;
            }
            scope.setDiagnosis(report, explained.podCauses());
            steps.forEach(step -> add(step, scope, runReported(step, scope)));
            return explained.complete()
                    ? ReportedStatus.of(plan, scope, statusWriter)
                    : ReportedStatus.keepingProblems(plan, scope, statusWriter, resource.get());
        }

        private boolean isUnreadable() {
            return Unreadable.findMarker(resource.get()).isPresent();
        }

        private static boolean reportsOutcome(Step step) {
            return step.role() == Role.REPORTED
                    && step.inputs().stream().anyMatch(Input.OutcomeInput.class::isInstance);
        }

        private void attemptWrite(String activity, Runnable write) {
            attempt(activity, () -> {
                write.run();
                return Report.EMPTY;
            });
        }

        private void attempt(String activity, Supplier<Report> action) {
            add(catching(activity, action));
        }

        private Report catching(String activity, Supplier<Report> action) {
            try {
                return action.get();
            } catch (RuntimeException e) {
                return Failure.of(resource.get(), activity, e).report();
            }
        }

        private void add(Step step, StepScope scope, StepOutcome outcome) {
            scope.put(step, outcome.result());
            add(outcome.report());
        }

        private void add(Report next) {
            report = report.and(checkConflict(next));
        }

        private Report checkConflict(Report next) {
            return occasion.reportConflicts() ? next : next.requireNoConflict();
        }
    }
}
