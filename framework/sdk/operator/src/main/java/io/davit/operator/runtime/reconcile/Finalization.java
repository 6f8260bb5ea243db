package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.LiveMetadata;
import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finalizes a resource that is being deleted or no longer matches the operator's selector: retries the cleanup method
 * until it succeeds, deletes the objects that garbage collection would not, and removes the finalizer.
 */
final class Finalization<P extends HasMetadata> {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final OperatorContext<P> operator;
    private final Finalizer finalizer;

    Finalization(OperatorContext<P> operator, Finalizer finalizer) {
        this.operator = operator;
        this.finalizer = finalizer;
    }

    /**
     * @param stays whether the resource continues to exist, so that its dependents are not garbage collected
     */
    ReconcileResult<P> run(P resource, boolean stays) {
        Key key = Key.of(resource);
        Now now = Now.at(operator.clock().now());
        Problems problems = new Problems(Kind.describe(resource));
        List<Action> actions = new ArrayList<>();
        P written = null;
        boolean ordered = finalizer.teardown().isOn(resource);
        if (!operator.background().end(key)) {
            problems.thrown(
                    "deletion", new Waiting("Stopping", "its background task has not stopped yet").retryAfter(SOON));
        } else if (stays || ordered || finalizer.isOn(resource)) {
            // Without the finalizer nothing was done that needs a cleanup.
            operator.plan()
                    .cleanup()
                    .filter(any -> finalizer.isOn(resource))
                    .ifPresent(step -> cleanUp(step, resource, now, problems, actions));
            if (problems.all().isEmpty() && !ordered) {
                delete(deletable(key, stays ? resource : null), problems, actions);
            }
            if (problems.all().isEmpty() && finalizer.isOn(resource)) {
                written = finalizer.remove(resource);
            }
            if (problems.all().isEmpty() && ordered) {
                if (written != null && !stays) {
                    operator.resources().wrote(written);
                }
                OrderedTeardown.advance(operator, resource, problems, actions);
                if (problems.all().isEmpty()) {
                    written = finalizer.teardown().remove(written == null ? resource : written);
                }
            }
        }
        if (problems.all().isEmpty()) {
            operator.external().forget(key);
            operator.related().forget(key);
            operator.partial().forget(key);
        } else if (!stays) {
            written = operator.status()
                    .write(resource, null, List.of(), problems.all(), now.instant(), problems::addRetried)
                    .orElse(null);
        }
        return new ReconcileResult<>(
                written,
                Map.of(),
                actions,
                List.copyOf(problems.all()),
                now.next().orElse(null),
                problems.retry(),
                problems.retryAfter().orElse(null));
    }

    /**
     * Deletes the leftovers of a resource that was removed without finalization.
     *
     * <p>Objects that the operator never applied are kept: they come from a backup, whose resource may be restored
     * next.
     */
    void sweep(Key key) {
        operator.background().end(key);
        operator.external().forget(key);
        operator.related().forget(key);
        operator.partial().forget(key);
        List<? extends HasMetadata> left = deletable(key, null).stream()
                .filter(object -> object.getMetadata() instanceof ObservedMeta meta && meta.appliedDigest() != 0)
                .toList();
        if (!left.isEmpty()
                && LiveMetadata.of(operator.api(), operator.kind(), key.namespace(), key.name())
                        .isEmpty()) {
            left.forEach(
                    object -> operator.applier().delete(object, operator.own().of(object.getClass())));
        }
    }

    private void cleanUp(Step step, P resource, Now now, Problems problems, List<Action> actions) {
        P complete = Specs.withDefaults(operator, resource, problems);
        if (complete == null) {
            return;
        }
        try {
            operator.methods().call(step, new CleanupArguments<>(operator, complete, now).of(step));
            actions.add(new Action(step.name(), "called", operator.methods().describe(step), List.of()));
        } catch (StaleObjectException | NotLeadingException e) {
            throw e;
        } catch (Exception e) {
            problems.thrown(step.name(), e);
        }
    }

    /** @param owner the resource, if what it owns is to be deleted too */
    private List<? extends HasMetadata> deletable(Key key, @Nullable P owner) {
        return operator.own()
                .all(key)
                .filter(object -> operator.isDeletable(object, owner))
                .toList();
    }

    private void delete(List<? extends HasMetadata> objects, Problems problems, List<Action> actions) {
        for (HasMetadata object : objects) {
            try {
                operator.applier().delete(object, operator.own().of(object.getClass()));
                actions.add(new Action("deletion", "deleted", Kind.describe(object), List.of()));
            } catch (KubernetesClientException e) {
                problems.thrown("deletion", e);
            }
        }
    }
}
