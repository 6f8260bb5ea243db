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
    private final BiConsumer<Key, String> wake;

    /**
     * @param wake receives the key of the resource to enqueue, and the reason
     */
    EventMapper(OperatorContext<P> operator, BiConsumer<Key, String> wake) {
        this.operator = operator;
        this.wake = wake;
        operator.resources().onChange(this::resourceChanged);
        operator.own().watches().forEach(informerCache -> informerCache.onChange(this::ownObjectChanged));
        operator.own().watches().forEach(informerCache -> informerCache.onEviction(operator.applier()::forget));
        operator.related().onChange(wake);
    }

    private void resourceChanged(ObjectChange<P> change) {
        if (matters(change)) {
            wake.accept(Key.of(change.object()), operator.kind().name() + " " + change.verb());
        }
    }

    private void ownObjectChanged(ObjectChange<? extends HasMetadata> change) {
        if (change.after() == null) {
            operator.applier().forget(change.object());
        }
        operator.marks()
                .resourceOf(change.object())
                .ifPresent(resource -> wake.accept(resource, Kind.describe(change.object()) + " " + change.verb()));
    }

    /** Returns whether a change triggers a reconciliation. Status-only changes do not. */
    static boolean matters(ObjectChange<? extends HasMetadata> change) {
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
