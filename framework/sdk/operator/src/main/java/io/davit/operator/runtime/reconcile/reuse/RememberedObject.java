package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.runtime.api.ObservedMeta;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.reconcile.dependent.FinishedPods;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An object that was as its method wants it. Only the reconciliations of its resource change it. */
final class RememberedObject {
    final ObjectId id;
    private final long fingerprint;
    private long version;

    /** The readiness of that version; null if it must be checked. */
    @Nullable
    Report readiness;

    RememberedObject(HasMetadata live) {
        this.id = ObjectId.of(live);
        this.fingerprint = fingerprintOf(live);
        this.version = ArgumentVersions.versionOf(live);
    }

    /** Follows a change of the status. Returns false if the object has changed in a way that may need a write. */
    boolean follow(HasMetadata live) {
        long latest = ArgumentVersions.versionOf(live);
        if (latest != version) {
            if (fingerprintOf(live) != fingerprint) {
                return false;
            }
            version = latest;
            readiness = null;
        }
        return true;
    }

    /** Returns whether the object was not ready, and has changed only its status since. */
    boolean isAwaitedAs(HasMetadata live) {
        return readiness != null && readiness.hasProblems() && fingerprintOf(live) == fingerprint;
    }

    /** Covers all that planning a change, an adoption or a deletion reads from a live object. */
    private static long fingerprintOf(HasMetadata live) {
        ObjectMeta meta = live.getMetadata();
        boolean unreadable = Unreadable.findMarker(live).isPresent();
        return (meta instanceof ObservedMeta observed ? observed.appliedDigest() : 0)
                + Objects.hash(
                        meta.getUid(),
                        meta.getGeneration(),
                        meta.getDeletionTimestamp(),
                        meta.getLabels(),
                        meta.getAnnotations(),
                        meta.getOwnerReferences(),
                        ObservedMeta.otherAppliersOf(live),
                        unreadable,
                        !unreadable && live instanceof Pod pod && FinishedPods.hasFinished(pod));
    }
}
