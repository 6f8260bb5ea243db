package io.davit.operator.runtime.reconcile;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.Unreadable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Maps watch events to the resources to enqueue, with the reason. */
final class EventMapper<P extends HasMetadata> {

    private final OperatorContext<P> operator;
    private final BiConsumer<Key, String> enqueue;

    /**
     * @param enqueue receives the key of the resource to enqueue, and the reason
     */
    EventMapper(OperatorContext<P> operator, BiConsumer<Key, String> enqueue) {
        this.operator = operator;
        this.enqueue = enqueue;
        operator.resources().onChange(this::onResourceChange);
        operator.dependents().caches().forEach(informerCache -> informerCache.onChange(this::onDependentChange));
        operator.dependents().caches().forEach(informerCache -> informerCache.onEviction(operator.applier()::forget));
        operator.related().onChange(enqueue);
    }

    private void onResourceChange(ObjectChange<P> change) {
        if (triggersReconcile(change)) {
            enqueue.accept(Key.of(change.object()), operator.kind().name() + " " + change.verb());
        }
    }

    private void onDependentChange(ObjectChange<? extends HasMetadata> change) {
        if (change.after() == null) {
            operator.applier().forget(change.object());
        }
        operator.ownershipMetadata()
                .resourceOf(change.object())
                .ifPresent(resource -> enqueue.accept(resource, Kind.describe(change.object()) + " " + change.verb()));
    }

    /** Returns whether a change triggers a reconciliation. Status-only changes do not. */
    static boolean triggersReconcile(ObjectChange<? extends HasMetadata> change) {
        if (change.before() == null || change.after() == null) {
            return true;
        }
        ObjectMeta now = change.after().getMetadata();
        ObjectMeta then = change.before().getMetadata();
        return now.getGeneration() == null
                || !now.getGeneration().equals(then.getGeneration())
                || Unreadable.of(change.before()).isPresent()
                        != Unreadable.of(change.after()).isPresent()
                || !Objects.equals(now.getUid(), then.getUid())
                || !Objects.equals(now.getDeletionTimestamp(), then.getDeletionTimestamp())
                || !Objects.equals(now.getLabels(), then.getLabels())
                || !Objects.equals(now.getAnnotations(), then.getAnnotations());
    }
}
