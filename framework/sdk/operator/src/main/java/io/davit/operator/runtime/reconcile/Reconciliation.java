package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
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

    private static final Duration SOON = Duration.ofMillis(50);
    private static final String PAUSED = "davit.io/paused";

    private final OperatorContext<P> operator;
    private final Key key;
    private final P resource;
    private final boolean reportsConflicts;
    private final Now now;
    private final Problems problems;
    private final DesiredObjects<P> desired;
    private final Map<String, StepResult> results = new HashMap<>();
    private final Map<String, String> observed = new LinkedHashMap<>();
    private final List<Action> actions = new ArrayList<>();
    private final List<Condition> conditions = new ArrayList<>();
    private @Nullable Object status;

    /**
     * @param reportsConflicts whether a conflict is reported as the method's failure instead of restarting the
     *     reconciliation
     */
    Reconciliation(OperatorContext<P> operator, P resource, boolean reportsConflicts) {
        this.reportsConflicts = reportsConflicts;
        this.operator = operator;
        this.key = Key.of(resource);
        this.resource = resource;
        this.now = Now.at(operator.clock().now());
        this.problems = new Problems(Kind.describe(resource));
        this.desired = new DesiredObjects<>(operator, key, actions);
    }

    ReconcileResult<P> run() {
        Map<String, String> annotations = resource.getMetadata().getAnnotations();
        if (annotations != null && "true".equals(annotations.get(PAUSED))) {
            operator.background().end(key);
            problems.add(new Problem(
                    null, Severity.WAITING, "Paused", "reconciliation is paused; remove the annotation " + PAUSED));
        } else {
            reconcile();
        }
        P written = writeStatus();
        return new ReconcileResult<>(
                written,
                observed,
                actions,
                List.copyOf(problems.all()),
                now.next().orElse(null),
                problems.retry(),
                problems.retryAfter().orElse(null));
    }

    private void reconcile() {
        UnreadableObjects.problem(null, resource).ifPresent(problems::add);
        P complete = problems.all().isEmpty() ? Specs.withDefaults(operator, resource, problems) : null;
        boolean valid = complete != null && isValid(complete);
        attempt("adoption", () -> desired.claimExisting(resource, problems));
        if (complete != null && valid) {
            ArgumentResolver arguments = new ArgumentResolver(operator, complete, now, results, this::present);
            for (Step step : operator.plan().steps()) {
                if (step.role().hasObjects() || step.role() == Role.EXTERNAL || step.role() == Role.REPORTED) {
                    run(step, arguments);
                }
            }
            attempt("deletion", () -> desired.prune(resource, problems));
            addUnready(new ReadinessRules(operator, complete));
        }
    }

    /** Adds the problems of returned objects that are unreadable, or awaited and not ready. */
    private void addUnready(ReadinessRules readiness) {
        for (Step step : operator.plan().steps()) {
            if (step.role() != Role.RELATED && results.get(step.name()) instanceof StepResult.Objects(var objects)) {
                for (Object each : objects) {
                    HasMetadata object = (HasMetadata) each;
                    Optional<Problem> unreadable = UnreadableObjects.problem(step.name(), object);
                    try {
                        (unreadable.isEmpty() && step.desired().awaited()
                                        ? readiness.ofResult(step, object)
                                        : unreadable)
                                .ifPresent(problems::add);
                    } catch (Exception e) {
                        failed(step.name(), e);
                    }
                }
            }
        }
    }

    private void attempt(String activity, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            failed(activity, e);
        }
    }

    private Problem failed(String method, Exception thrown) {
        if (thrown instanceof NotLeadingException || (thrown instanceof StaleObjectException && !reportsConflicts)) {
            throw (RuntimeException) thrown;
        }
        return problems.thrown(method, thrown);
    }

    private boolean isValid(P complete) {
        operator.plan()
                .steps(Role.CHECK)
                .filter(step -> !step.isForAdmissionOnly())
                .forEach(step -> {
                    try {
                        operator.methods().call(step, new Object[] {complete});
                    } catch (Exception e) {
                        problems.thrown(step.name(), e);
                    }
                });
        return problems.all().isEmpty();
    }

    private void run(Step step, ArgumentResolver from) {
        operator.observe(step, () -> runObserved(step, from));
    }

    private void runObserved(Step step, ArgumentResolver from) {
        try {
            Object[] arguments = from.of(step);
            observe(step, arguments);
            results.put(step.name(), result(step, arguments, from.areKnown(step, arguments)));
        } catch (Exception e) {
            results.put(step.name(), new StepResult.None(failed(step.name(), e)));
        }
    }

    private StepResult result(Step step, Object[] arguments, boolean informed) throws Exception {

        return switch (step.role()) {
            case RELATED -> related(step, arguments);
            case DESIRED -> new StepResult.Objects(desired.apply(step, resource, arguments, informed));
            case PARTIAL ->
                new StepResult.Objects(PartialObjects.apply(operator, key, step, arguments, results, actions));
            case EXTERNAL -> new StepResult.Value(external(step, arguments));
            case REPORTED -> {
                report(returned(step, arguments));
                yield new StepResult.Value(null);
            }
            case DEFAULTS, CHECK, READY, CLEANUP -> throw new IllegalStateException(step + " is invoked separately");
        };
    }

    private StepResult related(Step step, Object[] arguments) throws Exception {
        String method = operator.methods().describe(step);
        return switch (operator.related().find(key, step, returned(step, arguments), method)) {
            case RelatedObjects.Found.Objects(var objects) -> new StepResult.Objects(objects);
            case RelatedObjects.Found.Missing(var object, var ignored) -> {
                Problem missing = new Problem(step.name(), Severity.WAITING, "Missing", object + " does not exist");
                if (step.related().required()) {
                    problems.add(missing);
                }
                yield new StepResult.None(missing);
            }
        };
    }

    private @Nullable Object external(Step step, Object[] arguments) throws Exception {
        List<Object> given = ExternalResults.given(arguments);
        Optional<ExternalResults.Call> last = operator.external().last(key, step.name());
        if (step.runsInBackground()) {
            return background(step, arguments, given, last);
        }
        if (last.isPresent() && isCurrent(last.get(), step, given)) {
            return last.get().value();
        }
        Object value = operator.methods().call(step, arguments);
        if (value == null && step.method().getReturnType() != void.class) {
            throw returnedNull(step);
        }
        called(step, new ExternalResults.Call(given, value, now.instant()));
        return value;
    }

    private boolean isCurrent(ExternalResults.Call call, Step step, List<Object> given) {
        return call.given().equals(given) && !now.reached(call.at().plus(step.every()));
    }

    private void called(Step step, ExternalResults.Call call) {
        operator.external().add(key, step.name(), call);
        now.reached(now.instant().plus(step.every()));
        actions.add(new Action(step.name(), "called", operator.methods().describe(step), List.of()));
    }

    /** A finished call's result is reported once before changed arguments start the next call. */
    private @Nullable Object background(
            Step step, Object[] arguments, List<Object> given, Optional<ExternalResults.Call> last) throws Exception {
        Optional<ExternalResults.Call> ended = operator.background().result(key, step);
        if (ended.isEmpty()) {
            if (last.isPresent() && isCurrent(last.get(), step, given)) {
                return last.get().value();
            }
            operator.background().start(key, step, operator.methods(), arguments, now.instant());
            ended = operator.background().result(key, step);
        }
        if (ended.isPresent()) {
            called(step, ended.get());
            if (!ended.get().given().equals(given)) {
                now.reached(now.instant().plus(SOON));
            }
            return ended.get().value();
        }
        Optional<Object> soFar =
                step.external().endless() ? operator.background().soFar(key, step.name()) : Optional.empty();
        if (soFar.isPresent()) {
            return soFar.get();
        }
        if (last.isPresent() && last.get().given().equals(given)) {
            return last.get().value();
        }
        throw new ArgumentResolver.NotYet(new Problem(step.name(), Severity.WAITING, "Progressing", "in progress"));
    }

    private void report(Object returned) {
        switch (returned) {
            case Condition condition -> conditions.add(condition);
            case Optional<?> optional -> optional.ifPresent(this::report);
            case List<?> list -> list.forEach(this::report);
            default -> status = returned;
        }
    }

    private Object returned(Step step, Object[] arguments) throws Exception {
        Object returned = operator.methods().call(step, arguments);
        if (returned == null) {
            throw returnedNull(step);
        }
        return returned;
    }

    private InvalidResultException returnedNull(Step step) {
        return DesiredObjects.returnedNull(operator.methods().describe(step));
    }

    /** Returns a method's previous result: its live objects, or its cached return value. */
    private List<?> present(String method) {
        Step step = operator.plan().step(method);
        return step.role() == Role.DESIRED
                ? operator.own().of(key, step)
                : operator
                        .background()
                        .soFar(key, method)
                        .or(() -> operator.external()
                                .last(key, method)
                                .flatMap(call -> Optional.ofNullable(call.value())))
                        .stream()
                        .toList();
    }

    private void observe(Step step, Object[] arguments) {
        for (int i = 1; i < arguments.length; i++) {
            String text = ArgumentResolver.describe(arguments[i]);
            if (text != null) {
                observed.putIfAbsent(step.method().getParameters()[i].getName(), text);
            }
        }
    }

    private @Nullable P writeStatus() {
        return operator.status()
                .write(resource, status, conditions, problems.all(), now.instant(), problems::addRetried)
                .orElse(null);
    }

    /** Summarizes the actions in one line. */
    static String summary(List<Action> actions) {
        return actions.stream()
                .map(action -> action.verb() + " " + action.object()
                        + (action.fields().isEmpty() ? "" : " (" + String.join(", ", action.fields()) + ")"))
                .collect(Collectors.joining(", "));
    }
}
