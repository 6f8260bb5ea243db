package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.reconcile.MethodStates;
import io.davit.operator.runtime.reconcile.Resyncs;
import io.davit.operator.runtime.reconcile.reuse.ChangedDependent;
import io.davit.operator.runtime.reconcile.reuse.LastResults;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What an operator keeps in memory about one resource. It is thread-safe. */
final class ResourceState {

    /** More reconciliations per second than this indicate a hot loop. */
    private static final int MAX_RECONCILES_PER_SECOND = 20;

    private @Nullable String uid;
    private @Nullable String enqueueReason;
    private boolean triggered;
    private boolean watched;
    private boolean reconciling;
    private boolean expired;
    private int conflictCount;
    private @Nullable MethodStates methodStates;
    private Instant rateWindowEnd = Instant.MIN;
    private int reconcileCountInWindow;
    private boolean enqueuedForOtherCause;
    private @Nullable Set<ChangedDependent> changedDependents;
    private @Nullable LastResults lastResults;
    private @Nullable Resyncs resyncs;
    private MessageSchedule messageSchedule = MessageSchedule.CURRENT;

    /**
     * The only causes of a reconciliation are changes of dependents and related objects.
     *
     * @param lastResults what the last reconciliation has left, if anything
     */
    record ObjectChanges(
            Set<ChangedDependent> dependents, @Nullable LastResults lastResults) {}

    /** Binds a new state to the resource. Returns false if it belongs to an earlier resource with the same name. */
    synchronized boolean bindToUid(String resourceUid) {
        if (uid == null) {
            uid = resourceUid;
        }
        return uid.equals(resourceUid);
    }

    /** Marks the state as that of an earlier term. Returns false if the resource has not been reconciled. */
    synchronized boolean expire() {
        expired = uid != null;
        return expired;
    }

    synchronized boolean isExpired() {
        return expired;
    }

    /**
     * Records why the resource is enqueued. The first reason is kept.
     *
     * @param trigger whether its {@code @External} methods become due
     */
    synchronized void recordEnqueue(String explanation, boolean trigger) {
        if (enqueueReason == null) {
            enqueueReason = explanation;
        }
        triggered |= trigger;
        enqueuedForOtherCause = true;
    }

    /** Like {@link #recordEnqueue}, for a change of a dependent, or of another object if that is null. */
    synchronized void recordObjectChange(String explanation, @Nullable ChangedDependent dependent) {
        if (enqueueReason == null) {
            enqueueReason = explanation;
        }
        if (changedDependents == null) {
            changedDependents = new HashSet<>();
        }
        // Only results need them, so a standby replica does not collect them forever.
        if (dependent != null && (reconciling || lastResults != null)) {
            changedDependents.add(dependent);
        }
    }

    /**
     * Records the change of a dependent that is still not ready, if the next reconciliation can wait. During a
     * reconciliation there are no results to compare with, so no change waits.
     *
     * @return when the message of {@code Ready} is due; empty if nothing was recorded
     */
    synchronized Optional<Instant> tryDefer(
            ChangedDependent dependent,
            HasMetadata live,
            Predicate<HasMetadata> isProgressing,
            Instant now,
            Duration delay) {
        if (reconciling
                || lastResults == null
                || !lastResults.onlyAwaits(dependent, live)
                || !isProgressing.test(live)) {
            return Optional.empty();
        }
        if (changedDependents == null) {
            changedDependents = new HashSet<>();
        }
        changedDependents.add(dependent);
        messageSchedule = messageSchedule.afterProgress(now);
        return Optional.of(messageSchedule.dueAt(now, delay));
    }

    /** Returns null if any cause of a reconciliation is recorded. They are gone either way. */
    synchronized @Nullable Resyncs consumeResyncs() {
        Resyncs last = enqueuedForOtherCause || changedDependents != null ? null : resyncs;
        resyncs = null;
        return last;
    }

    synchronized void setResyncs(Resyncs next) {
        resyncs = next;
    }

    /** Returns empty if the reconciliation has another cause. The last results are gone either way, in case it fails. */
    synchronized Optional<ObjectChanges> consumeObjectChanges() {
        Optional<ObjectChanges> changes = Optional.ofNullable(enqueuedForOtherCause ? null : changedDependents)
                .map(dependents -> new ObjectChanges(dependents, lastResults));
        enqueuedForOtherCause = false;
        changedDependents = null;
        lastResults = null;
        return changes;
    }

    synchronized void setLastResults(@Nullable LastResults results) {
        lastResults = results;
    }

    synchronized MessageSchedule messageSchedule() {
        return messageSchedule;
    }

    synchronized void setMessageSchedule(MessageSchedule schedule) {
        messageSchedule = schedule;
    }

    /** Returns the state of the methods, which takes no memory for an operator without side effects. */
    synchronized MethodStates getOrCreateMethodStates(OperatorPlan plan, Supplier<MethodStates> factory) {
        MethodStates state = methodStates != null ? methodStates : factory.get();
        if (plan.managesRunningSystem()
                || plan.steps().stream().anyMatch(step -> step.role().hasSideEffects())) {
            methodStates = state;
        }
        if (consumeTrigger()) {
            state.external().triggerExternalMethods();
        }
        return state;
    }

    synchronized void setReconciling(boolean value) {
        reconciling = value;
    }

    /** Returns the state of the methods, unless it has expired or a reconciliation is using it. */
    synchronized @Nullable MethodStates idleMethodStates() {
        return reconciling || expired ? null : methodStates;
    }

    /** Records that the resource was reconciled while it matched the selector. */
    synchronized void markWatched() {
        watched = true;
    }

    synchronized boolean wasWatched() {
        return watched;
    }

    synchronized Optional<String> consumeEnqueueReason() {
        Optional<String> previous = Optional.ofNullable(enqueueReason);
        enqueueReason = null;
        return previous;
    }

    synchronized boolean consumeTrigger() {
        boolean previous = triggered;
        triggered = false;
        return previous;
    }

    /** Returns the number of consecutive reconciliations that had a conflict. */
    synchronized int conflictCount() {
        return conflictCount;
    }

    synchronized int incrementConflictCount() {
        return ++conflictCount;
    }

    synchronized void resetConflictCount() {
        conflictCount = 0;
    }

    /** Counts a reconciliation. In a hot loop, returns the time until which it must wait instead. */
    synchronized Optional<Instant> checkRateLimit(Instant now) {
        if (!now.isBefore(rateWindowEnd)) {
            rateWindowEnd = now.plusSeconds(1);
            reconcileCountInWindow = 0;
        }
        return ++reconcileCountInWindow > MAX_RECONCILES_PER_SECOND ? Optional.of(rateWindowEnd) : Optional.empty();
    }
}
