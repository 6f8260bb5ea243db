package io.davit.operator.runtime.reconcile.queue;

import io.davit.model.selector.LabelSelector;
import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.reconcile.MethodStates;
import io.davit.operator.runtime.reconcile.ObjectSteps;
import io.davit.operator.runtime.reconcile.Reconciliation;
import io.davit.operator.runtime.reconcile.Resyncs;
import io.davit.operator.runtime.reconcile.call.BackgroundWork;
import io.davit.operator.runtime.reconcile.call.CallLimiter;
import io.davit.operator.runtime.reconcile.component.Component;
import io.davit.operator.runtime.reconcile.finalization.Finalization;
import io.davit.operator.runtime.reconcile.finalization.FinalizationStage.Cause;
import io.davit.operator.runtime.reconcile.finalization.Installation;
import io.davit.operator.runtime.reconcile.finalization.SuspendedResources;
import io.davit.operator.runtime.reconcile.queue.ResourceState.ObjectChanges;
import io.davit.operator.runtime.reconcile.reuse.Reuse;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.davit.operator.runtime.status.StatusWrite;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles or finalizes the resource with a key, depending on whether it exists and matches the selector. */
public record ResourceReconciler(
        OperatorPlan plan,
        ApiClient api,
        InformerCache<HasMetadata> resources,
        CurrentResource.Factory currentResources,
        ResourceStates states,
        Function<HasMetadata, MethodStates> methodStates,
        Reconciliation reconciliation,
        Finalization finalization,
        Installation installation,
        UnselectedResources unselected,
        SuspendedResources suspended,
        ObjectSteps objects,
        BackgroundWork backgroundWork,
        CallLimiter limiter,
        StatusWriter<HasMetadata> statusWriter,
        ResultReporter reporter,
        Component components,
        Duration readyMessageDelay) {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceReconciler.class);

    /** After this many consecutive conflicts, they are reported and retried with backoff. */
    private static final int MAX_CONSECUTIVE_CONFLICTS = 10;

    private static final ReconcileResult RETRY_SOON =
            new ReconcileResult.Postponed(Requeue.after(Duration.ofMillis(50)));
    private static final ReconcileResult RETRY_WHEN_CONNECTED =
            new ReconcileResult.Postponed(Requeue.after(Duration.ofSeconds(1)));
    private static final ReconcileResult RETRY_WITH_BACKOFF = new ReconcileResult.Postponed(Requeue.WITH_BACKOFF);

    public ReconcileResult reconcile(Key key, Instant now) {
        return reconcile(key, false, now);
    }

    /** @param polled whether a timer is the only cause, so that {@link Resyncs} may be enough */
    ReconcileResult reconcile(Key key, boolean polled, Instant now) {
        if (states.getOrCreate(key).isExpired()) {
            limiter.withdraw(key);
            if (isCacheBehind(key)) {
                return RETRY_WITH_BACKOFF;
            }
            components.forget(key);
        }
        ResourceState state = states.getOrCreate(key);
        state.setReconciling(true);
        Optional<HasMetadata> cached = Optional.empty();
        try {
            // An event between these two enqueues the resource again, with a reason.
            Optional<Resyncs> resyncs =
                    Optional.ofNullable(state.consumeResyncs()).filter(any -> polled);
            Optional<ObjectChanges> changes = state.consumeObjectChanges();
            cached = resources.get(key);
            return cached.map(resource -> reconcileWatched(resource, changes, resyncs, now))
                    .orElseGet(() -> reconcileUnwatched(key, now));
        } catch (StaleObjectException e) {
            if (!e.isCausedByAdoption()
                    && states.getOrCreate(key).incrementConflictCount() > MAX_CONSECUTIVE_CONFLICTS) {
                return cached.filter(this::wasEdited).isPresent() ? RETRY_WITH_BACKOFF : fail(key, e, now);
            }
            LOG.debug("{}: {}", key, e.getMessage());
            return RETRY_SOON;
        } catch (NotLeadingException e) {
            return RETRY_SOON;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return fail(key, e, now);
        } finally {
            state.setReconciling(false);
            limiter.onReconciled(key);
        }
    }

    /** An edit explains a conflict, and its event starts the next attempt at once. */
    private boolean wasEdited(HasMetadata read) {
        Key key = Key.of(read);
        Kind<HasMetadata> kind = resources.scope().kind();
        try {
            // The operator may list its resources without the permission to get one.
            return api
                    .list(UncachedMetadataReader.listPath(kind, key.namespace(), key.name()), kind.type())
                    .items()
                    .stream()
                    .anyMatch(live -> EventMapper.triggersReconcile(new ObjectChange<>(read, live)));
        } catch (KubernetesClientException e) {
            return false; // the conflict is reported
        }
    }

    /** What has cost this replica the Lease has usually broken its watches too, and they reconnect with backoff. */
    private boolean isCacheBehind(Key key) {
        Optional<ObjectMeta> live =
                UncachedMetadataReader.fetch(api, resources.scope().kind(), key.namespace(), key.name());
        return resources
                .get(key)
                .map(cached -> cached.getMetadata().getResourceVersion())
                .filter(version -> !live.map(ObjectMeta::getResourceVersion).equals(Optional.of(version)))
                .isPresent();
    }

    /** Returns whether a resource has changed since it was last reconciled. */
    boolean isOutdated(HasMetadata resource) {
        try {
            return resource.isMarkedForDeletion() || !statusWriter.reader().isCurrentGenerationObserved(resource);
        } catch (IllegalArgumentException e) {
            return true; // the reconciliation reports a status that cannot be serialized
        }
    }

    private ReconcileResult reconcileWatched(
            HasMetadata resource, Optional<ObjectChanges> changes, Optional<Resyncs> resyncs, Instant now) {
        if (objects.placements().isConnecting(resource)) {
            return RETRY_WHEN_CONNECTED;
        }
        if (objects.placements().findOtherCopy(resource).orElse(null) instanceof Problem otherCopy) {
            statusWriter
                    .write(resource, null, List.of(), List.of(otherCopy), now)
                    .updated()
                    .ifPresent(resources::wrote);
            return new ReconcileResult.Completed(resource, Map.of(), Report.of(otherCopy), false);
        }
        MethodStates methods = bindState(resource);
        if (methods == null) {
            return RETRY_WITH_BACKOFF;
        }
        ResourceState state = states.getOrCreate(Key.of(resource));
        CurrentResource current = track(resource, methods);
        state.markWatched();
        suspended.restoreIfReplaced(current);
        suspended.forget(Key.of(resource));
        objects.placements().annotation().restoreIfDropped(current);
        if (!resource.isMarkedForDeletion()) {
            installation.adopt(current);
        }
        Report calls = Report.EMPTY;
        if (resyncs.orElse(null) instanceof Resyncs due) {
            Resyncs.Result resync = due.run(current, now);
            if (resync.unchanged()) {
                state.setResyncs(due);
                Report report = resync.calls().and(due.otherTimers());
                return new ReconcileResult.Resynced(
                        new ReconcileResult.Completed(resource, due.observedArguments(), report, false), due.nextRun());
            }
            calls = resync.calls();
        }
        return runAllSteps(resource, current, methods, changes, calls, now);
    }

    /** @param calls those of a resync that has just found a change */
    private ReconcileResult runAllSteps(
            HasMetadata resource,
            CurrentResource current,
            MethodStates methods,
            Optional<ObjectChanges> changes,
            Report calls,
            Instant now) {
        ResourceState state = states.getOrCreate(Key.of(resource));
        Resyncs resyncs = new Resyncs(reconciliation, methods);
        Reuse reuse =
                new Reuse(objects.placements(), reconciliation.updatePolicy().needsEveryResult());
        changes.ifPresent(each -> reuse.offer(each.lastResults(), current.get(), each.dependents(), now));
        MessageSchedule schedule = state.messageSchedule();
        Instant messageDueAt = schedule.dueAt(now, readyMessageDelay);
        Reconciliation.Occasion occasion = new Reconciliation.Occasion(
                now,
                reuse,
                resyncs,
                changes.isPresent() && now.isBefore(messageDueAt),
                schedule.lastProgress(),
                state.conflictCount() >= MAX_CONSECUTIVE_CONFLICTS);
        Reconciliation.Result result = resource.isMarkedForDeletion()
                ? finalizeDeleted(current, methods, now)
                : reconciliation.run(current, methods, occasion);
        boolean stillUnready = result.report().hasProblems()
                && statusWriter.reader().notReadySince(resource).isPresent();
        state.setMessageSchedule(
                result.messageDelayed() || stillUnready
                        ? schedule.afterReconciliation(now, result.messageDelayed())
                        : MessageSchedule.CURRENT);
        if (result.report().conflict() == null) {
            state.resetConflictCount();
        }
        result.updated().ifPresent(resources::wrote);
        boolean changed = result.updated()
                .filter(updated -> EventMapper.triggersReconcile(new ObjectChange<>(current.get(), updated)))
                .isPresent();
        Report report = calls.and(result.report())
                .and(reuse.requeue())
                .and(Requeue.at(result.messageDelayed() ? messageDueAt : null));
        if (!changed && versionOf(current.get()).equals(versionOf(resource))) {
            state.setLastResults(reuse.finish(resource, result.updated(), result.report(), statusWriter, now));
            if (result.updated().isEmpty() && resyncs.finish(resource, report, result.observedArguments(), now)) {
                state.setResyncs(resyncs);
            }
        }
        return new ReconcileResult.Completed(
                resource, result.observedArguments(), report.and(resyncs.requeue()), changed);
    }

    private static String versionOf(HasMetadata resource) {
        return resource.getMetadata().getResourceVersion();
    }

    private Reconciliation.Result finalizeDeleted(CurrentResource resource, MethodStates methods, Instant now) {
        Requeue orphaning = methods.acceptedSpec().release(resource.get());
        Report report = finalization
                .run(resource, Cause.DELETED, methods.external(), methods.tasks(), now)
                .and(orphaning);
        if (!report.hasProblems()) {
            objects.forget(Key.of(resource.get()));
            return new Reconciliation.Result(Optional.empty(), Map.of(), report, false);
        }
        StatusWrite<HasMetadata> write = statusWriter.write(resource.get(), null, List.of(), report.problems(), now);
        return new Reconciliation.Result(
                write.updated(), Map.of(), report.and(Report.retrying(write.rejections())), false);
    }

    /** Handles a resource that left the cache because it was deleted or no longer matches the selector. */
    private ReconcileResult reconcileUnwatched(Key key, Instant now) {
        if (!resources.scope().coversNamespaceOf(key)) {
            return new ReconcileResult.Gone(); // another installation may serve that namespace
        }
        HasMetadata resource = plan.selector().isEmpty()
                ? null
                : api.find(resources.scope().kind(), key.namespace(), key.name())
                        .orElse(null);
        if (resource == null) {
            backgroundWork.cancelAll(key);
            objects.home().pruner().deleteLeftovers(key);
            objects.placements().connections().reportLeftovers(key);
            return new ReconcileResult.Gone();
        }
        if (LabelSelector.parse(plan.selector())
                .matches(Objects.requireNonNullElse(resource.getMetadata().getLabels(), Map.of()))) {
            return new ReconcileResult.Postponed(Requeue.NEVER); // the watch is behind, and will report it
        }
        MethodStates methods = bindState(resource);
        if (methods == null) {
            return RETRY_WITH_BACKOFF;
        }
        boolean watched = states.getOrCreate(key).wasWatched();
        CurrentResource current = track(resource, methods);
        suspended.restoreIfReplaced(current);
        // No watch reports a change to this resource, so it is polled.
        return switch (unselected.run(current, methods, watched, now)) {
            case NOTHING -> new ReconcileResult.Gone();
            case RETRY -> RETRY_WITH_BACKOFF;
            case AWAIT_DELETION -> {
                components.forget(key); // another installation may work on it before it returns
                suspended.remember(current.get());
                yield RETRY_WITH_BACKOFF;
            }
        };
    }

    /** Discards the state of an earlier resource with this name. Returns null while its calls are still running. */
    private @Nullable MethodStates bindState(HasMetadata resource) {
        Key key = Key.of(resource);
        while (!states.getOrCreate(key).bindToUid(resource.getMetadata().getUid())) {
            if (!backgroundWork.cancelAll(key)) {
                return null;
            }
            states.forget(key);
        }
        return states.getOrCreate(key).getOrCreateMethodStates(plan, () -> methodStates.apply(resource));
    }

    private CurrentResource track(HasMetadata resource, MethodStates methods) {
        return currentResources.track(resource, methods.external().store());
    }

    /** Reports a failure outside of the methods, such as a rejected finalizer, as far as the API server allows. */
    private ReconcileResult fail(Key key, Throwable thrown, Instant now) {
        String name = resources.scope().kind().describe(key.namespace(), key.name());
        CredentialRedactor.logRedactedWarning(LOG, name + " was not reconciled: " + thrown.getMessage(), thrown);
        Problem problem = new Problem(null, Severity.FAILED, "ReconcileFailed", Causes.describe(thrown));
        try {
            resources.get(key).ifPresent(resource -> {
                reporter.explanations().history().add(resource, now, "", List.of(), List.of(problem));
                reporter.count(resource, List.of(problem));
                reporter.warn(resource, problem);
                statusWriter.write(resource, null, List.of(), List.of(problem), now);
            });
        } catch (RuntimeException e) {
            LOG.debug("{}: could not record the failure in the status: {}", name, e.getMessage());
        }
        return new ReconcileResult.Failed();
    }
}
