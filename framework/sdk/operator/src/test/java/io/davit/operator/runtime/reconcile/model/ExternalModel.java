package io.davit.operator.runtime.reconcile.model;

import io.davit.operator.Cleanup;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.ExternalIdentity;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.reconcile.call.CallState;
import io.davit.operator.runtime.reconcile.external.ExternalPhase;
import io.davit.operator.runtime.reconcile.external.ExternalTransitions;
import io.davit.operator.runtime.reconcile.external.Obstacle;
import io.davit.operator.runtime.reconcile.external.Spread;
import io.davit.operator.runtime.reconcile.external.StateRules;
import io.davit.operator.runtime.reconcile.finalization.CleanupRules;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.state.InstallationMark;
import io.davit.operator.runtime.state.StateRecord;
import io.davit.operator.runtime.state.StoredState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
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
        LOSE_LEASE,
        TOGGLE_RENAMED,
        LOSE_KEY,
        START_OTHER_INSTALLATION,
        REPLACE,
        BACK_UP,
        RESTORE,
        RESTORE_WITH_STATUS,
        EXPIRE_KEYS,
        APPLY_REMEDY
    }

    interface Trusting {
        @External
        String id(Item item, Optional<String> id, ExternalIdentity identity);

        @External(keep = true)
        void plan(Item item, String id);

        @Cleanup("id")
        void close(Item item, Optional<String> id);
    }

    interface Verifying extends Trusting {
        @Override
        @External(verifies = true)
        String id(Item item, Optional<String> id, ExternalIdentity identity);
    }

    interface Renamed extends Trusting {
        @Override
        @External(name = "accountId")
        String id(Item item, Optional<String> id, ExternalIdentity identity);
    }

    record Release(Step id, CleanupRules cleanupRules, StateRules stateRules) {
        static Release of(Class<?> type) {
            OperatorPlan plan = OperatorPlan.of(type);
            return new Release(plan.step("id"), new CleanupRules(plan, new ExternalPlan(plan)), new StateRules(plan));
        }
    }

    private record Backup(StateRecord annotation, OptionalLong proof) {}

    static final Release TRUSTING = Release.of(Trusting.class);
    static final Release VERIFYING = Release.of(Verifying.class);
    private static final Release RENAMED = Release.of(Renamed.class);
    private static final InstallationMark EU = new InstallationMark("accounts", "region=eu");
    private static final InstallationMark US = new InstallationMark("accounts", "region=us");
    private static final OperatorPlan PLAN = OperatorPlan.of(Trusting.class);
    private static final Map<String, ExternalTransitions> TRANSITIONS = PLAN.steps().stream()
            .collect(Collectors.toMap(Step::name, step -> new ExternalTransitions(step, step.name(), BACKOFF)));
    private static final Failure ERROR = failure(Failure.Type.ERROR);
    private static final Failure TIMEOUT = failure(Failure.Type.TIMEOUT);

    private final Method id = new Method("id");
    private final Method plan = new Method("plan");
    private final Method close = new Method("close");
    private final List<Method> methods = List.of(id, plan, close);

    /** The service's accounts with their plans. It never reuses an ID, and repeats its response to a known key. */
    private final Map<String, Integer> accounts = new HashMap<>();

    private final Map<String, String> idsByKey = new HashMap<>();
    private final Release firstRelease;
    private Release release;

    /** What the replica has in memory. */
    private StateRecord record = StateRecord.empty();

    private StateRecord annotation = StateRecord.empty();
    private StateRecord lastWritten = StateRecord.empty();
    private OptionalLong proof = OptionalLong.empty();
    private Optional<Obstacle> obstacle = Optional.empty();
    private Optional<Backup> backup = Optional.empty();
    private Optional<String> externalName = Optional.empty();
    private String mark = "";
    private String uid = "uid";
    private int createdCount;
    private boolean keyMissing;

    /** Whether the record may predate a deletion, which only a method that verifies its result can find out. */
    private boolean restored;

    private boolean trustedBlindly;

    /** Whether a client has removed the finalizer or the record. A deletion before the next reconciliation would leak. */
    private boolean unprotected;

    private int spec;
    private boolean selected = true;
    private boolean deleted;
    private boolean finalizer;
    private boolean cleaningUp;
    private boolean ready;

    ExternalModel(Release release) {
        this.firstRelease = release;
        this.release = release;
    }

    @Override
    void apply(Event event) {
        switch (event) {
            case RECONCILE -> reconcileIfQueued();
            case EDIT -> change(() -> spec = 1 - spec);
            case DELETE -> change(() -> deleted |= !unprotected);
            case TOGGLE_SELECTED -> change(() -> selected = !selected || unprotected);
            case TRIGGER -> change(() -> methods.forEach(Method::trigger));
            case RESPOND -> activeCall().ifPresent(call -> call.end(true, true));
            case LOSE_RESPONSE -> activeCall().ifPresent(call -> call.end(true, false));
            case REJECT -> activeCall().ifPresent(call -> call.end(false, false));
            case WAIT_A_SECOND -> now = now.plusSeconds(1);
            case WAIT_AN_HOUR -> now = now.plusSeconds(3600);
            case CRASH -> crash();
            case TOGGLE_RENAMED -> {
                crash();
                release = release.equals(RENAMED) ? firstRelease : RENAMED;
            }
            case LOSE_KEY -> {
                crash();
                keyMissing |= annotation.isPersisted() && !unprotected;
            }
            case START_OTHER_INSTALLATION ->
                require(
                        US.ownerOfUnselected(mark, labels(), false) != InstallationMark.Owner.THIS_INSTALLATION,
                        "an installation cleans up only what it managed");
            case REPLACE -> replace();
            case BACK_UP -> backup = deleted ? backup : Optional.of(new Backup(annotation, proof));
            case RESTORE, RESTORE_WITH_STATUS ->
                backup.filter(any -> deleted && !finalizer)
                        .ifPresent(saved -> restore(saved, event == Event.RESTORE_WITH_STATUS));
            case EXPIRE_KEYS -> lastWritten.result(entry()).ifPresent(any -> idsByKey.clear());
            case APPLY_REMEDY -> applyRemedy();
            case LOSE_LEASE ->
                change(() -> {
                    for (Method method : methods) {
                        method.phase = ExternalPhase.INITIAL;
                        method.state = method.isActive() ? new CallState.Stopping(false) : CallState.NONE;
                    }
                    accounts.replaceAll(
                            (account, before) -> -1); // another leader applies an edit that is then reverted
                });
        }
        require(accounts.size() <= 1, "there is no duplicate");
        require(unprotected || finalizer || accounts.isEmpty(), "nothing leaks");
    }

    private void crash() {
        methods.stream().filter(Method::isActive).forEach(call -> call.end(true, false));
        forget();
        record = StateRecord.empty();
        obstacle = Optional.empty();
        enqueue();
    }

    private void replace() {
        // Without a proof in the status, the resource is indistinguishable from a new one.
        if (selected && !deleted && !keyMissing && proof.isPresent()) {
            annotation = StateRecord.empty();
            mark = "";
            finalizer = false;
            unprotected = true;
            obstacle = Optional.empty();
            enqueue();
        }
    }

    private void restore(Backup saved, boolean withStatus) {
        crash();
        uid += "'";
        annotation = saved.annotation();
        lastWritten = annotation;
        proof = withStatus && annotation.isPersisted() ? saved.proof() : OptionalLong.empty();
        deleted = false;
        selected = true;
        restored = true;
        keyMissing &= annotation.isPersisted();
    }

    /** Does what the message of the current stall says, and returns whether there was one. */
    private boolean applyRemedy() {
        if (obstacle.isEmpty()) {
            return false;
        }
        switch (obstacle.get()) {
            case Obstacle.UnknownMethod(String name) -> write(state -> state.rename(name, entry()));
            case Obstacle.CleanupInterrupted(String name) ->
                write(accounts.isEmpty() ? state -> state.forget(name) : state -> state.confirm(name, uid));
            case Obstacle.UnknownRecord ignored
            when selected && !deleted && spec == 0 -> {
                externalName = accounts.keySet().stream().findFirst();
                record = StateRecord.replacingLost(proof.orElse(0));
                keyMissing = false;
                unprotected = true;
                restored = true;
                write(state -> {});
            }
            case Obstacle.UnknownRecord ignored -> {
                keyMissing = false;
                annotation = lastWritten;
            }
            default -> require(false, "a string can be stored and read");
        }
        obstacle = Optional.empty();
        enqueue();
        return true;
    }

    private StoredState load() {
        StoredState state = (keyMissing ? new StoredState.KeyMissing("old") : new StoredState.Known(annotation.copy()))
                .resolve(record, proof);
        if (state instanceof StoredState.Known known) {
            record = known.record();
            annotation = record.copy();
        }
        return state;
    }

    private void write(Consumer<StateRecord> change) {
        require(!keyMissing, "a record that cannot be read is kept");
        change.accept(record);
        record.incrementRevision();
        annotation = record.copy();
        lastWritten = annotation;
    }

    private boolean isBlocked(Optional<Obstacle> found) {
        obstacle = found;
        return found.isPresent();
    }

    private Optional<String> storedId() {
        return record.result(entry()).map(json -> json.replace("\"", ""));
    }

    private String entry() {
        return release.id().stateKey();
    }

    private Map<String, String> labels() {
        return Map.of("region", selected ? "eu" : "none");
    }

    private void change(Runnable change) {
        change.run();
        enqueue();
    }

    @Override
    Requeue reconcile() {
        Requeue timeouts = methods.stream().map(Method::enforceTimeout).reduce(Requeue.NEVER, Requeue::and);
        ready = false;
        obstacle = Optional.empty();
        return timeouts.and(deleted || !selected ? finish() : converge());
    }

    private Requeue converge() {
        mark = EU.adopt(mark, labels());
        StoredState state = load();
        finalizer |= StateRules.mayHaveWork(state);
        if (cleaningUp) {
            if (activeCall().isPresent()) {
                return Requeue.NEVER;
            }
            if (close.state instanceof CallState.Returned) {
                recordCleanupFinished();
            }
            forget();
        }
        if (state instanceof StoredState.Known) {
            write(StateRecord::resetFinishedCleanups);
        }
        finalizer = true;
        unprotected = false;
        if (isBlocked(release.stateRules().beforeCall(release.id(), state, List.of(), false))) {
            return Requeue.NEVER;
        }
        StepOutcome created = id.run();
        if (release.stateRules().needsProof(record)) {
            proof = OptionalLong.of(record.milestone());
        }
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
        if (!selected && EU.ownerOfUnselected(mark, labels(), false) != InstallationMark.Owner.THIS_INSTALLATION) {
            return Requeue.NEVER;
        }
        for (FinalizationStage stage : FinalizationStage.plan(
                deleted ? FinalizationStage.Cause.DELETED : FinalizationStage.Cause.UNSELECTED, finalizer, false)) {
            if (stage == FinalizationStage.AWAIT_CALLS && (id.isActive() || plan.isActive())) {
                return Requeue.NEVER;
            }
            Report cleanup = stage == FinalizationStage.CLEAN_UP ? cleanUp() : Report.EMPTY;
            if (cleanup.hasProblems() || obstacle.isPresent()) {
                return cleanup.requeue();
            }
            finalizer &= stage != FinalizationStage.REMOVE_FINALIZER;
        }
        forget();
        return Requeue.NEVER;
    }

    private Report cleanUp() {
        cleaningUp = true;
        StoredState state = load();
        StateRules rules = release.stateRules();
        if (!CleanupRules.isEverythingDue(state) && !release.cleanupRules().isDue(close.step, record)) {
            obstacle = rules.beforeFinalizerRemoval(state);
            return Report.EMPTY;
        }
        if (isBlocked(rules.beforeCleanup(close.step, state, !deleted)
                .or(() -> rules.beforeReading(release.id(), state, false)))) {
            return Report.EMPTY;
        }
        if (storedId().isEmpty() && release.cleanupRules().mustRepeat(release.id(), close.step, record)) {
            StepOutcome repeated = id.run();
            if (repeated.result() instanceof StepResult.Unknown
                    && !release.cleanupRules().isRepetitionFutile(id.phase)) {
                return repeated.report();
            }
        }
        StepOutcome outcome = close.run();
        if (outcome.result() instanceof StepResult.Present) {
            recordCleanupFinished();
        }
        return outcome.report();
    }

    private void recordCleanupFinished() {
        write(state -> state.markCleanupFinished("close", release.cleanupRules().undoneBy(close.step)));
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
        return call.isPresent() || applyRemedy() || forgetDeletedAccount();
    }

    /** The remedy for a method that trusts a restored result. */
    private boolean forgetDeletedAccount() {
        boolean stale = trustedBlindly
                && selected
                && !deleted
                && accounts.isEmpty()
                && storedId().isPresent();
        if (stale) {
            change(() -> write(state -> state.forget(entry())));
        }
        return stale;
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
        private String response = "";

        Method(String name) {
            step = PLAN.step(name);
            transitions = Objects.requireNonNull(TRANSITIONS.get(name));
        }

        StepOutcome run() {
            ExternalTransitions.Transition next = transitions.next(phase, facts());
            if (next.command() == ExternalTransitions.Command.START) {
                require(!isActive(), "calls of a method never overlap");
                require(
                        step.role() != Role.CLEANUP || record.hasStarted(entry()),
                        "only work that was begun is cleaned up");
                if (step.hasExternalIdentityParameter()) {
                    write(stored -> stored.markStarted(entry(), uid));
                } else if (step.role() == Role.CLEANUP) {
                    require(deleted || !selected, "only an unwanted account is deleted");
                    require(activeCall().isEmpty(), "a cleanup waits for the other calls");
                    write(stored -> stored.markCleanupStarted(entry()));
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
                    new ExternalPhase.Inputs(
                            spec
                                    + 2 * record.resetCount()
                                    + (equals(plan) ? storedId().hashCode() * 1000L : 0),
                            null),
                    state,
                    new StepResult.Value(Done.INSTANCE, Permit.DELETE),
                    Spread.NONE,
                    now);
        }

        void end(boolean processed, boolean responded) {
            boolean succeeded = processed && process() && responded;
            if (succeeded && step.hasExternalIdentityParameter()) {
                succeeded = storeResponse();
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
            String account = storedId().orElse("");
            if (equals(plan)) {
                return accounts.replace(account, requestedPlan) != null;
            }
            if (equals(close)) {
                accounts.remove(account);
            } else {
                response = storedId()
                        .or(() -> externalName.filter(accounts::containsKey))
                        .orElseGet(this::create);
            }
            return true;
        }

        private String create() {
            return idsByKey.computeIfAbsent(record.idempotencyKey(entry()), key -> {
                String created = "account-" + ++createdCount;
                accounts.put(created, -1);
                return created;
            });
        }

        /** Returns false if the method throws {@code Gone}. */
        private boolean storeResponse() {
            if (release.equals(VERIFYING) && record.isRestored(entry(), uid) && !accounts.containsKey(response)) {
                write(stored -> stored.discardGone(entry()));
                return false;
            }
            trustedBlindly |= restored && !release.equals(VERIFYING);
            write(stored -> {
                stored.confirm(entry(), uid);
                stored.setResult(entry(), '"' + response + '"');
            });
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
