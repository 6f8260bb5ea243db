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
        operator.resourceCache().onChange(this::onResourceChange);
        operator.dependentCaches().caches().forEach(informerCache -> informerCache.onChange(this::onDependentChange));
        operator.dependentCaches()
                .caches()
                .forEach(informerCache -> informerCache.onEviction(operator.applier()::forget));
        operator.relatedObjects().onChange(enqueue);
    }

    private void onResourceChange(ObjectChange<P> change) {
        if (change.after() == null) {
            operator.eventRecorder().forget(change.object());
        }
        if (triggersReconcile(change)) {
            enqueue.accept(Key.of(change.object()), operator.kind().name() + " " + change.verb());
        }
    }

    private void onDependentChange(ObjectChange<? extends HasMetadata> change) {
        if (change.after() == null) {
            operator.applier().forget(change.object());
        }
        operator.ownershipMetadata()
                .findPrimaryKey(change.object())
                .ifPresent(resource -> enqueue.accept(resource, Kind.describe(change.object()) + " " + change.verb()));
    }

    /** Returns whether a change triggers a reconciliation. Status-only changes do not. */
    static boolean triggersReconcile(ObjectChange<? extends HasMetadata> change) {
        if (change.before() == null || change.after() == null) {
            return true;
        }
        ObjectMeta newMetadata = change.after().getMetadata();
        ObjectMeta oldMetadata = change.before().getMetadata();
        return newMetadata.getGeneration() == null
                || !newMetadata.getGeneration().equals(oldMetadata.getGeneration())
                || Unreadable.findMarker(change.before()).isPresent()
                        != Unreadable.findMarker(change.after()).isPresent()
                || !Objects.equals(newMetadata.getUid(), oldMetadata.getUid())
                || !Objects.equals(newMetadata.getDeletionTimestamp(), oldMetadata.getDeletionTimestamp())
                || !Objects.equals(newMetadata.getLabels(), oldMetadata.getLabels())
                || !Objects.equals(newMetadata.getAnnotations(), oldMetadata.getAnnotations());
    }
}
