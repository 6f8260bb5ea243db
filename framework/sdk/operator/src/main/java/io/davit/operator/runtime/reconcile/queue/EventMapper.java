package io.davit.operator.runtime.reconcile.queue;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.disruption.StatefulSetMembers;
import io.davit.operator.runtime.reconcile.reuse.ChangedDependent;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;

/** Maps watch events to the resources to enqueue, with the reason. */
public record EventMapper(OwnershipMetadata metadata, Applier applier, EventRecorder events, ResourceQueue queue) {

    public void onResourceChange(ObjectChange<HasMetadata> change) {
        if (change.after() == null) {
            events.forget(change.object());
        }
        if (triggersReconcile(change)) {
            queue.enqueue(Key.of(change.object()), metadata.resourceKind().name() + " " + change.verb());
        }
    }

    public void onDependentChange(ObjectChange<? extends HasMetadata> change, DependentCaches caches) {
        if (change.after() == null) {
            applier.forget(change.object());
        }
        applier.nameConflicts()
                .release(change.object())
                .forEach(resource -> queue.enqueue(resource, Kind.describe(change.object()) + " " + change.verb()));
        metadata.findPrimaryKey(change.object()).ifPresent(resource -> {
            ChangedDependent dependent = new ChangedDependent(caches, ObjectId.of(change.object()));
            if (!(change.after() instanceof HasMetadata live && queue.tryDefer(resource, dependent, live))) {
                queue.enqueueForObject(resource, Kind.describe(change.object()) + " " + change.verb(), dependent);
            }
        });
    }

    public void onMemberPodChange(ObjectChange<Pod> change, InformerCache<StatefulSet> sets) {
        StatefulSetMembers.setOf(Key.of(change.object()))
                .flatMap(sets::get)
                .flatMap(metadata::findPrimaryKey)
                .ifPresent(resource ->
                        queue.enqueueForObject(resource, Kind.describe(change.object()) + " " + change.verb(), null));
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
