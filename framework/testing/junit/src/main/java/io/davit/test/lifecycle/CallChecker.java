package io.davit.test.lifecycle;

import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.test.lifecycle.Violation.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Replays a journal, and checks what the guide promises about the calls of tasks, external methods and cleanups. */
final class CallChecker {

    private final Scenario scenario;
    private final Set<Step> running = new HashSet<>();
    private final Map<Step, Integer> successesByTask = new HashMap<>();
    private final Map<Step, Integer> requestsByTask = new HashMap<>();
    private final Set<Step> restoredTasks = new HashSet<>();
    private List<Step> succeededUntilDeletion = List.of();
    private Optional<StoredObject> resource = Optional.empty();

    /** The events after which the operator may not know the outcome of a task. */
    private int losses;

    private int taskFailures;
    private boolean recordLost;
    private boolean seenPaused;

    private CallChecker(Scenario scenario) {
        this.scenario = scenario;
    }

    /** @throws Violation for the first promise that is broken */
    static void check(Journal journal, Scenario scenario) {
        journal.facts().forEach(new CallChecker(scenario)::accept);
    }

    private void accept(Journal.Fact fact) {
        switch (fact) {
            case Journal.Stored write when write.object().is(scenario.plan().resource()) -> onResourceWrite(write);
            case Journal.Call call when call.method().role().hasSideEffects() -> onCall(call.method());
            case Journal.CallEnded(Journal.Call call, Journal.Outcome outcome) -> onCallEnded(call.method(), outcome);
            case Journal.OutcomeUnknown ignored -> losses++;
            case Journal.RecordLost ignored -> {
                losses++;
                recordLost = true;
            }
            case Journal.Performed(Action.Restore ignored) -> restoredTasks.addAll(succeededUntilDeletion);
            case Journal.Idle ignored -> {
                recordLost &= !hasFinalizer();
                seenPaused = isPaused();
            }
            default -> {}
        }
    }

    private void onResourceWrite(Journal.Stored write) {
        resource = Optional.ofNullable(write.after());
        if (write.after() == null) {
            restoredTasks.clear();
            succeededUntilDeletion = scenario.plan()
                    .steps(Role.TASK)
                    .filter(write.object()::hasSucceeded)
                    .toList();
        }
        seenPaused &= isPaused();
        if (write.before() instanceof StoredObject before && write.after() instanceof StoredObject after) {
            scenario.plan()
                    .steps(Role.TASK)
                    .filter(task -> !requestOf(task, before).equals(requestOf(task, after)))
                    .forEach(task -> requestsByTask.merge(task, 1, Integer::sum));
            int attempts = scenario.plan()
                    .steps(Role.TASK)
                    .mapToInt(task -> task.taskAnnotation().attempts())
                    .min()
                    .orElse(0);
            require(
                    !after.hasUsedUpAttempts() || taskFailures + losses >= attempts,
                    Promise.COUNTS_ATTEMPTS,
                    "a task has failed for good after " + (taskFailures + losses) + " failures");
        }
    }

    private static String requestOf(Step task, StoredObject resource) {
        String source = task.taskAnnotation().on();
        return Scenario.annotationOf(task)
                .map(resource.annotations()::path)
                .orElseGet(() -> resource.json().at("/" + source.replace('.', '/')))
                .toString();
    }

    private void onCall(Step method) {
        for (Step other : running) {
            require(
                    !other.equals(method) && method.role() != Role.CLEANUP && other.role() != Role.CLEANUP,
                    Promise.SEPARATES_CALLS,
                    method.name() + " was called during a call of " + other.name());
        }
        running.add(method);
        require(
                !restoredTasks.contains(method) || requestsByTask.containsKey(method),
                Promise.RESTORES_TASKS,
                method.name() + " was called");
        require(!seenPaused, Promise.PAUSES, method.name() + " was called");
        boolean needsCleanup = method.role() == Role.EXTERNAL
                && !method.externalAnnotation().keep()
                && scenario.plan().has(Role.CLEANUP);
        require(
                !needsCleanup || recordLost || hasFinalizer(),
                Promise.PROTECTS_EXTERNAL,
                method.name() + " was called without it");
    }

    private void onCallEnded(Step method, Journal.Outcome outcome) {
        running.remove(method);
        if (method.role() == Role.TASK && outcome == Journal.Outcome.FAILED) {
            taskFailures++;
        } else if (method.role() == Role.TASK && outcome == Journal.Outcome.RETURNED) {
            int successes = successesByTask.merge(method, 1, Integer::sum);
            require(
                    successes <= 1 + requestsByTask.getOrDefault(method, 0) + losses,
                    Promise.COUNTS_ATTEMPTS,
                    method.name() + " has succeeded " + successes + " times");
        }
    }

    private boolean hasFinalizer() {
        return resource.filter(it -> !it.json().at("/metadata/finalizers").isEmpty())
                .isPresent();
    }

    private boolean isPaused() {
        return resource.filter(
                        it -> it.annotations().has(Surroundings.PAUSED) || (it.isUnselected() && !it.isTerminating()))
                .isPresent();
    }

    private static void require(boolean holds, Promise promise, String detail) {
        if (!holds) {
            throw new Violation(promise, detail);
        }
    }
}
