package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One reconciliation of an existing resource: applies defaults, runs checks, calls each method, prunes undesired
 * objects and writes the status.
 *
 * <p>A method that fails or waits leaves its objects unchanged and does not block independent methods.
 */
final class Reconciliation<P extends HasMetadata> {

    static final String PAUSED_ANNOTATION = "davit.io/paused";

    private final OperatorContext<P> operator;
    private final Key key;
    private final ExternalState externalState;
    private final Tasks<P> tasks;
    private final boolean treatConflictsAsFailures;
    private final Now now;
    private final Problems problems;
    private final DesiredObjects<P> desiredObjects;
    private final Map<String, StepResult> resultsByMethod = new HashMap<>();
    private final Map<String, String> argumentDescriptions = new LinkedHashMap<>();
    private final List<Action> actions = new ArrayList<>();
    private final List<Condition> conditions = new ArrayList<>();
    private P resource;
    private @Nullable Object status;
    private boolean statusIsComplete;

    /**
     * @param treatConflictsAsFailures whether a conflict is reported as the method's failure instead of restarting the
     *     reconciliation
     */
    Reconciliation(
            OperatorContext<P> operator, P resource, ExternalState externalState, boolean treatConflictsAsFailures) {
        this.externalState = externalState;
        this.treatConflictsAsFailures = treatConflictsAsFailures;
        this.operator = operator;
        this.key = Key.of(resource);
        this.resource = resource;
        this.now = Now.at(operator.clock().now());
        this.problems = new Problems(Kind.describe(resource));
        this.desiredObjects = new DesiredObjects<>(operator, key, actions);
        this.tasks = new Tasks<>(operator, externalState, resource, now, problems);
    }

    ReconcileResult<P> run() {
        operator.backgroundWork().activeCallsFor(key).forEach(call -> call.enforceTimeout(now));
        if (Annotations.isTrue(resource, PAUSED_ANNOTATION)) {
            operator.backgroundWork().interruptLongRunningCalls(key);
            problems.add(new Problem(
                    null,
                    Severity.WAITING,
                    "Paused",
                    "reconciliation is paused; remove the annotation " + PAUSED_ANNOTATION));
        } else {
            reconcile();
        }
        boolean awaitingFirstCalls = isOnlyAwaitingCallsAfterRestart();
        if (awaitingFirstCalls) {
            problems.list().clear();
        }
        P written = awaitingFirstCalls && !statusIsComplete
                ? null
                : tasks.writeStatus(externalState.withLatestState(resource), status, conditions)
                        .orElse(null);
        return ReconcileResult.of(written, argumentDescriptions, actions, problems, now);
    }

    /**
     * Returns whether the resource is ready, and waits only for the calls that follow a restart. It stays ready, and a status that depends on these calls is left as it is.
     */
    private boolean isOnlyAwaitingCallsAfterRestart() {
        List<Problem> firstCalls = operator.plan()
                .steps(Role.EXTERNAL)
                .filter(step -> externalState.externalMethodFor(step).isFirstCallRunning())
                .map(ExternalMethod::inProgressProblem)
                .toList();
        return !problems.list().isEmpty()
                && firstCalls.containsAll(problems.list())
                && operator.statusWriter().isReady(resource);
    }

    private void reconcile() {
        UnreadableObjects.findProblem(null, resource).ifPresent(problems::add);
        runAndRecordFailure("state", () -> externalState.load(resource));
        P defaulted = problems.list().isEmpty() ? Specs.withDefaults(operator, resource, problems) : null;
        boolean valid = defaulted != null
                && Specs.runChecks(operator, defaulted, problems)
                && persistStateAndFinalizers(defaulted);
        runAndRecordFailure(
                "adoption", () -> desiredObjects.adoptExisting(externalState.withLatestState(resource), problems));
        if (defaulted != null && valid) {
            // The methods see the resourceVersion and the finalizers that were just written.
            defaulted = defaulted instanceof CustomResource<?, ?> custom
                            && operator.plan().steps(Role.DEFAULTS).findAny().isPresent()
                    ? Specs.withSpec(resource, custom.getSpec(), "defaults")
                    : resource;
            runSteps(defaulted);
        }
    }

    private void runSteps(P defaulted) {
        ArgumentResolver arguments =
                new ArgumentResolver(operator, defaulted, now, resultsByMethod, this::previousResult);
        for (Step step : operator.plan().steps()) {
            if (step.role() == Role.TASK) {
                resultsByMethod.put(step.name(), tasks.resolveResult(step, resource, () -> arguments.resolve(step)));
            } else if (step.role().hasObjects() || step.role() == Role.EXTERNAL || step.role() == Role.REPORTED) {
                runStepWithTracing(step, arguments);
            }
        }
        runAndRecordFailure("state", () -> saveCleanupCopies(defaulted));
        runAndRecordFailure("deletion", () -> desiredObjects.prune(externalState.withLatestState(resource), problems));
        problems.list()
                .removeAll(operator.plan()
                        .steps(Role.EXTERNAL)
                        .filter(step -> !step.externalAnnotation().awaited())
                        .map(ExternalMethod::inProgressProblem)
                        .toList());
        addReadinessProblems(new ReadinessRules(operator, defaulted));
    }

    /** Adds the problems of returned objects that are unreadable, or awaited and not ready. */
    private void addReadinessProblems(ReadinessRules readiness) {
        for (Step step : operator.plan().steps()) {
            if (step.role() != Role.RELATED
                    && resultsByMethod.get(step.name()) instanceof StepResult.Objects(var objects)) {
                for (Object each : objects) {
                    HasMetadata object = (HasMetadata) each;
                    Optional<Problem> unreadable = UnreadableObjects.findProblem(step.name(), object);
                    try {
                        (unreadable.isEmpty() && step.desiredAnnotation().awaited()
                                        ? readiness.findResultProblem(step, object)
                                        : unreadable)
                                .ifPresent(problems::add);
                    } catch (Exception e) {
                        recordProblem(step.name(), e);
                    }
                }
            }
        }
    }

    private void runAndRecordFailure(String activity, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            recordProblem(activity, e);
        }
    }

    private Problem recordProblem(String method, Exception thrown) {
        if (thrown instanceof NotLeadingException
                || (thrown instanceof StaleObjectException && !treatConflictsAsFailures)) {
            throw (RuntimeException) thrown;
        }
        return problems.addException(method, thrown);
    }

    /** Stores what must precede any work on a valid resource, and returns whether that succeeded. */
    private boolean persistStateAndFinalizers(P defaulted) {
        runAndRecordFailure("state", () -> {
            if (!operator.externalSupport().plan().cleanupSteps().isEmpty()) {
                DeletionPolicy.isRetain(resource); // reports an invalid value before it blocks the deletion
            }
            externalState.abortCleanup();
            externalState.recordChecksPassed(resource);
            saveCleanupCopies(defaulted);
        });
        if (!problems.list().isEmpty()) {
            return false;
        }
        if (operator.plan().needsFinalizer()) {
            addFinalizer(operator.finalizer());
        }
        if (operator.plan().hasOrderedTeardown()) {
            addFinalizer(operator.finalizer().teardownFinalizer());
        }
        return true;
    }

    private void addFinalizer(Finalizer finalizer) {
        if (!finalizer.isPresentOn(resource)) {
            resource = finalizer.addTo(externalState.withLatestState(resource));
            operator.resourceCache().wrote(resource);
            externalState.load(resource);
        }
    }

    private void saveCleanupCopies(P defaulted) {
        new CleanupCopies<>(operator, externalState.store()).save(defaulted, resultsByMethod);
    }

    private void runStepWithTracing(Step step, ArgumentResolver resolver) {
        operator.observeStep(step, () -> resolveAndRunStep(step, resolver));
    }

    private void resolveAndRunStep(Step step, ArgumentResolver resolver) {
        try {
            Object[] arguments = resolver.resolve(step);
            recordArguments(step, arguments);
            resultsByMethod.put(step.name(), runStep(step, arguments, resolver.allArgumentsResolved(step, arguments)));
        } catch (Exception e) {
            resultsByMethod.put(step.name(), new StepResult.Unavailable(recordProblem(step.name(), e)));
        }
    }

    private StepResult runStep(Step step, Object[] arguments, boolean argumentsResolved) throws Exception {

        return switch (step.role()) {
            case RELATED -> resolveRelated(operator, key, step, arguments, problems);
            case DESIRED ->
                new StepResult.Objects(desiredObjects.apply(
                        step, externalState.withLatestState(resource), arguments, argumentsResolved));
            case PARTIAL ->
                new StepResult.Objects(PartialObjects.apply(operator, key, step, arguments, resultsByMethod, actions));
            case EXTERNAL -> new StepResult.Value(callExternal(step, arguments));
            case REPORTED -> {
                collectStatus(operator.invoker().callForValue(step, arguments));
                statusIsComplete |= argumentsResolved
                        && status != null
                        && step.resultShape().type() != Condition.class;
                yield new StepResult.Value(null);
            }
            case DEFAULTS, CHECK, TASK, READY, CLEANUP ->
                throw new IllegalStateException(step + " is invoked separately");
        };
    }

    static StepResult resolveRelated(
            OperatorContext<?> operator, Key key, Step step, Object[] arguments, Problems problems) throws Exception {
        String method = operator.invoker().qualifiedName(step);
        return switch (operator.relatedObjects()
                .resolveReferences(key, step, operator.invoker().callForValue(step, arguments), method)) {
            case RelatedObjects.Resolution.Objects(var objects) -> new StepResult.Objects(objects);
            case RelatedObjects.Resolution.Missing(var object, var ignored) -> {
                Problem missing = new Problem(step.name(), Severity.WAITING, "Missing", object + " does not exist");
                if (step.relatedAnnotation().required()) {
                    problems.add(missing);
                }
                yield new StepResult.Unavailable(missing);
            }
        };
    }

    private Object callExternal(Step step, Object[] arguments) throws Exception {
        saveCleanupCopies(operator.kind().type().cast(arguments[0]));
        Object value = externalState.externalMethodFor(step).callIfDue(arguments, now, problems, actions);
        externalState.store().flush(); // nothing may depend on a result that a crash would lose
        return value;
    }

    private void collectStatus(Object returned) {
        switch (returned) {
            case Condition condition -> conditions.add(condition);
            case Optional<?> optional -> optional.ifPresent(this::collectStatus);
            case List<?> list -> list.forEach(this::collectStatus);
            default -> status = returned;
        }
    }

    /** Returns a method's previous result: its live objects, or its cached return value. */
    private List<?> previousResult(String method) {
        Step step = operator.plan().step(method);
        return switch (step.role()) {
            case DESIRED -> operator.dependentCaches().listDependents(key, step);
            case EXTERNAL ->
                externalState
                        .externalMethodFor(step)
                        .latestResult()
                        .<List<?>>map(DesiredObjects::asList)
                        .orElse(List.of());
            case TASK ->
                externalState.taskMethodFor(step).latestResult(resource).stream()
                        .toList();
            default -> List.of();
        };
    }

    private void recordArguments(Step step, Object[] arguments) {
        for (int i = 1; i < arguments.length; i++) {
            String description = ArgumentResolver.describe(arguments[i]);
            if (description != null) {
                argumentDescriptions.putIfAbsent(
                        step.method().getParameters()[i].getName(), description);
            }
        }
    }

    /** Summarizes the actions in one line. */
    static String summarizeActions(List<Action> actions) {
        return actions.stream()
                .map(action -> action.verb() + " " + action.object()
                        + (action.fields().isEmpty() ? "" : " (" + String.join(", ", action.fields()) + ")"))
                .collect(Collectors.joining(", "));
    }
}
