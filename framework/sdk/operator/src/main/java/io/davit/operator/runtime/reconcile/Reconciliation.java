package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.reconcile.PresumedReadiness.Unchecked;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.diagnosis.Diagnosis;
import io.davit.operator.runtime.reconcile.disruption.Deadlocks;
import io.davit.operator.runtime.reconcile.disruption.Procedures;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.observation.Observer;
import io.davit.operator.runtime.reconcile.placement.Moves;
import io.davit.operator.runtime.reconcile.reuse.Reuse;
import io.davit.operator.runtime.reconcile.rollout.RolloutPass;
import io.davit.operator.runtime.reconcile.rollout.Rollouts;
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
import io.davit.operator.runtime.reconcile.step.Waits;
import io.davit.operator.runtime.reconcile.task.TaskCopies;
import io.davit.operator.runtime.reconcile.task.Tasks;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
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

/**
 * Reconciles an existing resource: prepares it, runs each method's step, disrupts at most one member, prunes undesired objects and writes the status.
 * A method that fails or waits leaves its objects unchanged and does not block independent methods.
 */
record Reconciliation(
        OperatorPlan plan,
        Preparation preparation,
        ArgumentResolver resolver,
        MethodInvoker invoker,
        ObjectSteps objects,
        Observer observer,
        Procedures procedures,
        Rollouts rollouts,
        ReadinessRules readiness,
        Diagnosis diagnosis,
        BackgroundWork backgroundWork,
        TaskCopies taskCopies,
        StatusWriter<HasMetadata> statusWriter) {

    /**
     * @param mayDelayMessage whether the status is not written if only the message of {@code Ready} has changed
     * @param reportConflicts whether a conflict is reported as a failure instead of restarting the reconciliation
     */
    record Occasion(Instant now, Reuse reuse, boolean mayDelayMessage, boolean reportConflicts) {}

    /** @param updated the response to the status write, if there was one */
    record Result(
            Optional<HasMetadata> updated,
            Map<String, String> observedArguments,
            Report report,
            boolean messageDelayed) {}

    Result run(CurrentResource resource, MethodStates states, Occasion occasion) {
        taskCopies.restore(resource, states.external()::restoredSubjectOf, occasion.now());
        procedures.storePendingDeferral(resource, states.members());
        return new Run(resource, states, occasion).run();
    }

    /** Combines the outcomes of one reconciliation's steps. */
    private final class Run {
        private final CurrentResource resource;
        private final MethodStates states;
        private final Instant now;
        private final Occasion occasion;
        private final Tasks tasks;
        private final Map<String, String> observedArguments = new LinkedHashMap<>();
        private ObjectSteps.Round round;
        private RolloutPass rollout = RolloutPass.NONE;
        private Report report = Report.EMPTY;

        Run(CurrentResource resource, MethodStates states, Occasion occasion) {
            this.resource = resource;
            this.states = states;
            this.now = occasion.now();
            this.occasion = occasion;
            this.round = newRound();
            this.tasks =
                    new Tasks(states.tasks(), resource.get(), states.external().guard()::requireNewWorkPermitted);
        }

        Result run() {
            Key key = Key.of(resource.get());
            add(tasks.advance(now).and(backgroundWork.enforceTimeouts(key, now)));
            if (Annotations.isPaused(resource.get())) {
                backgroundWork.interruptLongRunningCalls(key);
                add(Report.of(Annotations.PAUSE));
                attempt("state", () -> {
                    preparation.restoreFinalizers(resource, states);
                    return Report.EMPTY;
                });
                return writeStatus(begin(resource.get(), false), Diagnosis.Explained::asItIs);
            }
            Preparation.Result prepared = preparation.run(resource, states, now);
            add(prepared.rejection());
            attempt("adoption", () -> occasion.reuse().adopt(() -> objects.adoptExisting(resource.get())));
            if (!(prepared.resource() instanceof HasMetadata accepted)) {
                return reportRejection(prepared.rejection().problems().getFirst());
            }
            StepScope scope = begin(accepted, !prepared.rejection().hasProblems());
            prepared.rejection().problems().stream().findFirst().ifPresent(scope::setSpecProblem);
            plan.steps(Role.TASK).forEach(task -> tasks.putState(task, scope));
            attempt("rollout", rollout::start);
            Observations observations = observer.begin(scope);
            runMethods(scope, observations);
            attempt("state", () -> {
                states.external().copies().save(scope);
                return Report.EMPTY;
            });
            Report methodProblems = Report.EMPTY.withProblems(report.problems());
            if (plan.has(Role.GUARD)) {
                attempt("members", () -> runProcedure(scope, observations));
            }
            attempt("deletion", () -> prune(scope));
            // A failed observation precedes the members that wait for it.
            report = Report.of(List.of(methodProblems, observations.report(), report));
            checkReadiness(scope);
            if (plan.hasTargets()) {
                Moves moves = new Moves(objects.placements());
                attempt(
                        "deletion",
                        () -> moves.finish(resource.get(), scope, !report.hasProblems(), this::recordPlacement));
            }
            return explainAndWriteStatus(scope);
        }

        private Result explainAndWriteStatus(StepScope scope) {
            return writeStatus(scope, found -> diagnosis.explain(found, scope, resource.get(), round.membership()));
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

        private Report prune(StepScope scope) {
            BooleanSupplier undesired = () -> objects.pruners().hasUndesired(resource.get(), scope);
            return occasion.reuse()
                    .prune(undesired, () -> objects.prune(resource.get(), scope, round, rollout.retention(undesired)));
        }

        private void runMethods(StepScope scope, Observations observations) {
            add(MethodWalk.ofAll(plan).run(scope, step -> {
                if (!step.role().takesMember()) {
                    observations.refreshInputsOf(step);
                }
                Optional<StepOutcome> outcome = runMethod(step, scope, observations);
                Report result = checkConflict(outcome.map(StepOutcome::report).orElse(Report.EMPTY));
                if (!result.actions().isEmpty() || (step.role() == Role.EXTERNAL && result.hasProblems())) {
                    observations.invalidate();
                }
                return outcome;
            }));
        }

        private Optional<StepOutcome> runMethod(Step step, StepScope scope, Observations observations) {
            return switch (step.role()) {
                case RELATED, DERIVED, DESIRED, PARTIAL -> Optional.of(runObjectStep(step, scope));
                case EXTERNAL ->
                    Optional.of(
                            runStep(step, scope, arguments -> states.external().run(arguments, scope)));
                case REPORTED -> step.takesProblems() ? Optional.empty() : Optional.of(runReported(step, scope));
                case TASK ->
                    Optional.of(runTask(step, scope, () -> round.membership().findDisruption(step, resource.get())));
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

        private StepOutcome runObjectStep(Step step, StepScope scope) {
            ArgumentResolver.Body call = arguments -> step.selectsTarget()
                    ? objects.selectTarget(arguments, scope, resource.get(), this::recordPlacement)
                    : objects.run(arguments, scope, resource.get(), round);
            StepOutcome outcome = runStep(
                    step, scope, arguments -> occasion.reuse().run(arguments, resource.get(), round.desired(), call));
            StepResult result = rollout.qualify(step, outcome.result());
            Report rollback = plan.isGuarded(step) && result instanceof StepResult.Unknown
                    ? catching(step.name(), () -> round.membership().rollBack(step, scope, resource.get()))
                    : Report.EMPTY;
            // The operator's own writes trigger no reconciliation.
            boolean outdatesArguments = !outcome.report().actions().isEmpty() && plan.isReadEarlier(step);
            return new StepOutcome(result, outcome.report().and(rollback))
                    .and(outdatesArguments ? Requeue.IMMEDIATELY : Requeue.NEVER);
        }

        private void recordPlacement(Map<String, String> annotations) {
            objects.placements().annotation().write(resource, annotations);
            states.external().load(resource.get()); // or its next write would have a conflict
        }

        private StepOutcome runTask(Step task, StepScope scope, Supplier<Optional<Problem>> disruption) {
            // A task records the spec that it has run for.
            Problem rejectedSpec = new Problem(task.name(), Severity.WAITING, "Waiting", "waits for a valid spec");
            return tasks.run(
                    task,
                    scope,
                    resolver,
                    states.external().subjectOf(task, resource.get()),
                    scope.hasCurrentSpec() ? disruption : () -> Optional.of(rejectedSpec));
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

        private static boolean reportsOutcome(Step step) {
            return step.role() == Role.REPORTED
                    && step.inputs().stream().anyMatch(Input.OutcomeInput.class::isInstance);
        }

        private Report runProcedure(StepScope scope, Observations observations) {
            Deadlocks deadlocks = procedures.findDeadlocks(round.membership(), resource.get(), scope);
            deadlocks.awaitedTasks().forEach(task -> add(task, scope, runTask(task, scope, Optional::empty)));
            Waits waits = new Waits(plan, scope);
            boolean taskUnderWay = tasks.isAnyUnderWay(task -> waits.hasInputBehindProcedure(plan.step(task)));
            return procedures.run(round.membership(), resource, scope, observations, deadlocks, taskUnderWay);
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
                findUnchecked(scope).stream()
                        .filter(method -> method.objects().isEmpty() && scope.isRunning(method.cause()))
                        .forEach(method -> add(Report.of(method.cause())));
            }
            if (plan.has(Role.GUARD) && !report.hasProblems() && !statusWriter.isReady(resource.get())) {
                attempt("members", () -> procedures.confirmReadiness(round.membership(), resource.get(), scope));
            }
        }

        private List<Unchecked> findUnchecked(StepScope scope) {
            List<Unchecked> methods = new ArrayList<>();
            plan.steps(Role.DESIRED).forEach(step -> {
                if (scope.resultOf(step.name()) instanceof StepResult.Unknown unknown
                        && step.desiredAnnotation().awaited()) {
                    List<? extends HasMetadata> live = objects.placements()
                            .findAvailableClusterOf(step, resource.get())
                            .<List<? extends HasMetadata>>map(
                                    cluster -> cluster.desired().liveObjects(resource.get(), step))
                            .orElse(List.of());
                    methods.add(new Unchecked(step, unknown.cause(), live));
                }
            });
            return methods;
        }

        /** A resource stays ready during the calls that follow a restart, and keeps a status that depends on them. */
        private boolean presumeReady(StepScope scope) {
            if (!scope.waitsOnlyForFirstCalls(report)) {
                states.presumedReadiness().reset();
                return false;
            }
            Optional<Requeue> presumed = states.presumedReadiness()
                    .check(findUnchecked(scope), (step, object) -> readiness.isReady(scope, step, object), now);
            presumed.ifPresent(next -> report = report.withoutProblems().and(next));
            return presumed.isPresent();
        }

        private StepOutcome runStep(Step step, StepScope scope, ArgumentResolver.Body body) {
            return resolver.withArguments(step, scope, arguments -> {
                arguments.describe().forEach(observedArguments::putIfAbsent);
                return body.run(arguments);
            });
        }

        private Result writeStatus(StepScope scope, Function<Report, Diagnosis.Explained> explanation) {
            ReportedStatus early = ReportedStatus.of(plan, scope, statusWriter);
            boolean presumedReady = presumeReady(scope);
            if (!presumedReady || early.complete()) {
                add(tasks.validateStatus(early.status()));
            }
            attempt("tasks", () -> taskCopies.save(resource, tasks));
            attempt("rollout", () -> rollout.finish(presumedReady ? Optional.empty() : Optional.of(report.problems())));
            if (presumedReady && !early.complete() && !report.hasProblems()) {
                Optional<HasMetadata> updated = rollout.condition()
                        .filter(any -> plan.writesStandardConditions())
                        .flatMap(pending -> statusWriter.addCondition(resource.get(), pending, now));
                return new Result(updated, observedArguments, report, false);
            }
            Diagnosis.Explained explained = explanation.apply(report);
            report = objects.placements().nameTargets(explained.report(), scope);
            ReportedStatus reported = reportDiagnosis(scope, explained, early);
            List<Condition> conditions = new ArrayList<>();
            if (plan.writesStandardConditions()) {
                states.external().proofCondition(resource.get()).ifPresent(conditions::add);
                rollout.condition()
                        .filter(own -> reported.conditions().stream()
                                .noneMatch(each -> own.getType().equals(each.getType())))
                        .ifPresent(conditions::add);
            }
            conditions.addAll(tasks.conditions());
            conditions.addAll(reported.conditions());
            Object status = reported.status() != null
                    ? reported.status()
                    : tasks.reportedStatus().orElse(null);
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
            add(tasks.onStatusWritten(write));
            return new Result(write.updated(), observedArguments, report, write.delayed() && explained.complete());
        }

        /** @param currentSpec whether the methods run, and with the spec that the resource has now */
        private StepScope begin(HasMetadata defaulted, boolean currentSpec) {
            StepScope scope =
                    new StepScope(defaulted, currentSpec, now, new StoredResults(resource, defaulted, states, objects));
            rollout = rollouts.begin(resource, scope);
            round = newRound();
            return scope;
        }

        private ObjectSteps.Round newRound() {
            return objects.begin(states.members(), roster -> procedures.store(resource, roster), rollout);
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
