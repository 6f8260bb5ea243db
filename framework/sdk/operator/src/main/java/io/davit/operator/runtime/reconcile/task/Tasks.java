package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Gates;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWrite;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tasks of a resource in one reconciliation. */
public final class Tasks {
    private final Map<String, TaskMethod> methods;
    private final HasMetadata resource;
    private final Consumer<HasMetadata> firstRunCheck;
    private final Map<String, TaskMethod.Decision> decisions = new LinkedHashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();

    /**
     * @param methods by name
     * @param firstRunCheck throws if a task that was never begun must not start
     */
    public Tasks(Map<String, TaskMethod> methods, HasMetadata resource, Consumer<HasMetadata> firstRunCheck) {
        this.firstRunCheck = firstRunCheck;
        this.methods = methods;
        this.resource = resource;
    }

    /** Advances the tasks, so that their checkpoints and outcomes are stored even if no method can run. */
    public Report advance(Instant now) {
        boolean unreadable = Unreadable.findMarker(resource).isPresent();
        Report report = Report.EMPTY;
        for (String name : methods.keySet()) {
            if (unreadable && !method(name).hasOutcomeThatNeedsNoSpec()) {
                continue;
            }
            try {
                TaskMethod.Decision decision = method(name).advance(resource, now);
                decisions.put(name, decision);
                report = report.and(decision.transition().requeue());
            } catch (Exception e) {
                Failure failure = Failure.of(resource, name, e);
                failures.put(name, failure);
                report = report.and(failure.report());
            }
        }
        return report;
    }

    /** Makes a task's state available before its step runs, because the forecast of a rollout does not run that. */
    public void putState(Step step, StepScope scope) {
        if (decisions.get(step.name()) instanceof TaskMethod.Decision decision) {
            scope.put(step, method(step.name()).toTaskState(decision, resource));
        }
    }

    /**
     * Runs a task's step. Its arguments are resolved only if an attempt may start, so a finished task does not depend on them.
     *
     * @param subject the external work against which it would run now
     * @param obstacle finds a reason why no attempt may start now
     */
    public StepOutcome run(
            Step step,
            StepScope scope,
            ArgumentResolver resolver,
            Optional<TaskSubject> subject,
            Supplier<Optional<Problem>> obstacle) {
        TaskMethod task = method(step.name());
        TaskMethod.Decision decision = decisions.get(step.name());
        if (decision == null) {
            return Objects.requireNonNull(failures.get(step.name())).outcome();
        }
        boolean outdated =
                subject.filter(each -> task.isOutdated(resource, each)).isPresent();
        if (outdated && decision.facts().stored() instanceof TaskRecord stored) {
            if (stored.isFinished()) {
                decision = task.startOver(resource, scope.now());
                decisions.put(step.name(), decision);
                putState(step, scope);
            } else if (decision.record().filter(TaskRecord::isFinished).isPresent()) {
                // The work was replaced during this run, so the next reconciliation starts over.
                StepResult.InProgress again = StepResult.InProgress.of(step, false);
                return new StepOutcome(again, Report.of(again.cause())).and(Requeue.IMMEDIATELY);
            }
        }
        StepOutcome outcome = run(step, decision, scope, resolver, obstacle);
        subject.ifPresent(current -> decisions.computeIfPresent(
                step.name(), (any, last) -> !outdated || last.beginsAttemptOrRun() ? last.withSubject(current) : last));
        return outcome;
    }

    private StepOutcome run(
            Step step,
            TaskMethod.Decision decision,
            StepScope scope,
            ArgumentResolver resolver,
            Supplier<Optional<Problem>> obstacle) {
        TaskMethod task = method(step.name());
        if (!task.needsArguments(decision)) {
            return task.outcome(decision, resource);
        }
        Gates gates = hasBegun(decision) ? Gates.EXCEPT_PROCEDURES : Gates.ENFORCED;
        return resolver.withArguments(step, scope, gates, arguments -> {
            if (decision.facts().stored() == null) {
                firstRunCheck.accept(resource);
            }
            if (obstacle.get().orElse(null) instanceof Problem problem) {
                return StepOutcome.unavailable(problem);
            }
            TaskMethod.Decision announced = task.announce(decision, arguments, resource);
            decisions.put(step.name(), announced);
            return task.outcome(announced, resource);
        });
    }

    /**
     * Returns whether a task is under way, also between two attempts.
     *
     * @param waitsForMembers selects the tasks whose next attempt cannot start until the members have changed
     */
    public boolean isAnyUnderWay(Predicate<String> waitsForMembers) {
        return decisions.entrySet().stream()
                .anyMatch(each -> isActive(each.getValue())
                        || (hasBegun(each.getValue()) && !waitsForMembers.test(each.getKey())));
    }

    private static boolean isActive(TaskMethod.Decision decision) {
        return decision.transition().startsAttempt() || decision.facts().call() instanceof CallState.Active;
    }

    private static boolean hasBegun(TaskMethod.Decision decision) {
        return decision.record().filter(record -> !record.isFinished()).isPresent();
    }

    public List<Condition> conditions() {
        List<Condition> conditions = new ArrayList<>();
        decisions.forEach((name, decision) -> conditions.addAll(method(name).conditions(decision, resource)));

        return conditions;
    }

    /** Returns the status that a task has reported and that may not be stored yet. */
    public Optional<Object> reportedStatus() {
        return decisions.keySet().stream()
                .flatMap(name -> method(name).reportedStatus().stream())
                .findFirst();
    }

    /** @param reported the result of a {@code @Reported} method, which overrides the status of a task */
    public Report validateStatus(@Nullable Object reported) {
        Report report = Report.EMPTY;
        for (Map.Entry<String, TaskMethod.Decision> each : decisions.entrySet()) {
            try {
                report = report.and(method(each.getKey()).validateStatus(each.getValue(), resource, reported));
            } catch (Exception e) {
                report = report.and(Failure.of(resource, each.getKey(), e).report());
            }
        }
        return report;
    }

    /** Starts the attempts that a status write has announced. */
    public Report onStatusWritten(StatusWrite<HasMetadata> write) {
        Report report = Report.EMPTY;
        for (Map.Entry<String, TaskMethod.Decision> each : decisions.entrySet()) {
            try {
                method(each.getKey())
                        .onStatusWritten(each.getValue(), write.updated().orElse(resource), write.isAccepted());
            } catch (InvalidResultException e) {
                report = report.and(Failure.of(resource, each.getKey(), e).report());
            }
        }
        return report;
    }

    private TaskMethod method(String name) {
        return Objects.requireNonNull(methods.get(name));
    }
}
