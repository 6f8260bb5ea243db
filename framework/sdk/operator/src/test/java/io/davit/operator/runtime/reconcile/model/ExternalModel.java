package io.davit.operator.runtime.reconcile.model;

import io.davit.operator.Cleanup;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.Operator;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.external.ExternalPhase;
import io.davit.operator.runtime.reconcile.external.ExternalTransitions;
import io.davit.operator.runtime.reconcile.finalization.CleanupRules;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.state.StateRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The promises of {@code external-resources.md}, for its example: an account in a service that assigns IDs. */
final class ExternalModel extends Model<ExternalModel.Event> {
    enum Event {
        RECONCILE,
        EDIT,
        DELETE,
        TOGGLE_SELECTED,
        TRIGGER,
        RESPOND,
        LOSE_RESPONSE,
        REJECT,
        WAIT_A_SECOND,
        WAIT_AN_HOUR,
        CRASH,
        LOSE_LEASE
    }

    @Operator(name = "accounts")
    interface Accounts {
        @External
        String id(Item item, Optional<String> id, ExternalIdentity identity);

        @External(keep = true)
        void plan(Item item, String id);

        @Cleanup("id")
        void close(Item item, Optional<String> id);
    }

    private static final OperatorPlan PLAN = OperatorPlan.of(Accounts.class);
    private static final CleanupRules RULES = new CleanupRules(PLAN, new ExternalPlan(PLAN));
    private static final Map<String, ExternalTransitions> TRANSITIONS = PLAN.steps().stream()
            .collect(Collectors.toMap(Step::name, step -> new ExternalTransitions(step, step.name(), BACKOFF)));
    private static final Failure ERROR = failure(Failure.Type.ERROR);
    private static final Failure TIMEOUT = failure(Failure.Type.TIMEOUT);

    private final Method id = new Method("id");
    private final Method plan = new Method("plan");
    private final Method close = new Method("close");
    private final List<Method> methods = List.of(id, plan, close);

    /** The service's accounts with their plans. An account's ID is its idempotency key, which works only once. */
    private final Map<String, Integer> accounts = new HashMap<>();

    private final Set<String> usedKeys = new HashSet<>();
    private final StateRecord record = StateRecord.empty();
    private int spec;
    private int term;
    private boolean selected = true;
    private boolean deleted;
    private boolean finalizer;
    private boolean cleaningUp;
    private boolean ready;

    @Override
    void apply(Event event) {
        switch (event) {
            case RECONCILE -> reconcileIfQueued();
            case EDIT -> change(() -> spec = 1 - spec);
            case DELETE -> change(() -> deleted = true);
            case TOGGLE_SELECTED -> change(() -> selected = !selected && !finalizer);
            case TRIGGER -> change(() -> methods.forEach(Method::trigger));
            case RESPOND -> progress();
            case LOSE_RESPONSE -> activeCall().ifPresent(call -> call.end(true, false));
            case REJECT -> activeCall().ifPresent(call -> call.end(false, false));
            case WAIT_A_SECOND -> now = now.plusSeconds(1);
            case WAIT_AN_HOUR -> now = now.plusSeconds(3600);
            case CRASH ->
                change(() -> {
                    methods.stream().filter(Method::isActive).forEach(call -> call.end(true, false));
                    forget();
                });
            case LOSE_LEASE ->
                change(() -> {
                    term++;
                    methods.stream()
                            .filter(Method::isActive)
                            .forEach(call -> call.state = new CallState.Stopping(false));
                    accounts.replaceAll(
                            (account, before) -> -1); // another leader applies an edit that is then reverted
                });
        }
        require(accounts.size() <= 1, "there is no duplicate");
        require(finalizer || accounts.isEmpty(), "nothing leaks");
    }

    private void change(Runnable change) {
        change.run();
        enqueue();
    }

    @Override
    Requeue reconcile() {
        Requeue timeouts = methods.stream().map(Method::enforceTimeout).reduce(Requeue.NEVER, Requeue::and);
        ready = false;
        return timeouts.and(deleted || !selected ? finish() : converge());
    }

    private Requeue converge() {
        if (cleaningUp) {
            if (activeCall().isPresent()) {
                return Requeue.NEVER;
            }
            forget();
        }
        record.resetFinishedCleanups();
        finalizer = true;
        Outcome created = id.run();
        Report report = created.result() instanceof StepResult.Present
                ? created.report().and(plan.run().report())
                : created.report();
        ready = !report.hasProblems();
        require(
                !ready || accounts.containsValue(spec),
                "Ready means that the last call, with the current arguments, succeeded");
        require(!ready || report.requeue().time() != null, "a method is called at its interval");
        return report.requeue();
    }

    private Requeue finish() {
        for (FinalizationStage stage : FinalizationStage.plan(
                deleted ? FinalizationStage.Cause.DELETED : FinalizationStage.Cause.UNSELECTED, finalizer, false)) {
            if (stage == FinalizationStage.AWAIT_CALLS && (id.isActive() || plan.isActive())) {
                return Requeue.NEVER;
            }
            Report cleanup = stage == FinalizationStage.CLEAN_UP ? cleanUp() : Report.EMPTY;
            if (cleanup.hasProblems()) {
                return cleanup.requeue();
            }
            finalizer &= stage != FinalizationStage.REMOVE_FINALIZER;
        }
        forget();
        return Requeue.NEVER;
    }

    private Report cleanUp() {
        cleaningUp = true;
        if (!RULES.isDue(close.step, record)) {
            return Report.EMPTY;
        }
        if (record.result("id").isEmpty() && RULES.mustRepeat(id.step, close.step, record)) {
            Outcome repeated = id.run();
            if (repeated.result() instanceof StepResult.Unknown && !RULES.isRepetitionFutile(id.phase)) {
                return repeated.report();
            }
        }
        Outcome outcome = close.run();
        if (outcome.result() instanceof StepResult.Present) {
            record.markCleanupFinished("close", RULES.undoneBy(close.step));
        }
        return outcome.report();
    }

    private void forget() {
        cleaningUp = false;
        for (Method method : methods) {
            require(!method.isActive(), "no call outlives a finalization");
            method.phase = ExternalPhase.INITIAL;
            method.state = CallState.NONE;
        }
    }

    private Optional<Method> activeCall() {
        return methods.stream().filter(Method::isActive).findFirst();
    }

    @Override
    void heal() {}

    @Override
    boolean progress() {
        Optional<Method> call = activeCall();
        call.ifPresent(each -> each.end(true, true));
        return call.isPresent();
    }

    @Override
    boolean hasConverged() {
        return deleted || !selected ? !finalizer && accounts.isEmpty() : ready;
    }

    private final class Method {
        private final Step step;
        private final ExternalTransitions transitions;
        private ExternalPhase phase = ExternalPhase.INITIAL;
        private CallState state = CallState.NONE;
        private int requestedPlan;

        Method(String name) {
            step = PLAN.step(name);
            transitions = Objects.requireNonNull(TRANSITIONS.get(name));
        }

        Outcome run() {
            ExternalTransitions.Transition next = transitions.next(phase, facts());
            if (next.command() == ExternalTransitions.Command.START) {
                require(!isActive(), "calls of a method never overlap");
                require(
                        step.role() != Role.CLEANUP || record.hasStarted("id"),
                        "only work that was begun is cleaned up");
                if (step.hasExternalIdentityParameter()) {
                    record.markStarted(step.name(), "uid");
                }
                requestedPlan = spec;
                state = new CallState.Running(false, now.plusSeconds(30));
                next = transitions.started(next.phase(), facts());
            }
            phase = next.phase();
            return next.outcome();
        }

        private ExternalTransitions.Facts facts() {
            return new ExternalTransitions.Facts(
                    new ExternalPhase.Inputs(spec, null, term), state, new StepResult.Value(Done.INSTANCE, true), now);
        }

        void end(boolean processed, boolean responded) {
            boolean succeeded = processed && process() && responded;
            if (succeeded && step.hasExternalIdentityParameter()) {
                record.setResult("id", record.idempotencyKey("id"));
            }
            if (state instanceof CallState.Stopping(boolean timedOut)) {
                state = timedOut ? new CallState.Failed(TIMEOUT, now, Requeue.NEVER) : new CallState.Interrupted();
            } else {
                state = succeeded
                        ? new CallState.Returned(Requeue.NEVER)
                        : new CallState.Failed(ERROR, now, Requeue.NEVER);
            }
            enqueue();
        }

        private boolean process() {
            String account = record.result("id").orElse("");
            if (equals(plan)) {
                return accounts.replace(account, requestedPlan) != null;
            }
            if (equals(close)) {
                accounts.remove(account);
            } else if (account.isEmpty() && usedKeys.add(record.idempotencyKey("id"))) {
                accounts.put(record.idempotencyKey("id"), -1);
            }
            return true;
        }

        Requeue enforceTimeout() {
            if (state instanceof CallState.Running running) {
                if (now.isBefore(running.deadline())) {
                    return Requeue.at(running.deadline());
                }
                state = new CallState.Stopping(true);
            }
            return Requeue.NEVER;
        }

        void trigger() {
            phase = transitions.trigger(phase);
        }

        boolean isActive() {
            return state instanceof CallState.Active;
        }
    }
}
