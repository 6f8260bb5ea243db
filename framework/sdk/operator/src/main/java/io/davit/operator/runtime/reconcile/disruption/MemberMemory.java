package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a replica remembers about the members of one resource. Only its reconciliations use it, one at a time. */
public final class MemberMemory {

    /**
     * A guard has deferred a removal, which the stored roster still shows as begun.
     *
     * @param stored the text of that roster
     * @param term the leadership term; in a later one, another replica may have called the guard
     */
    record Deferral(String stored, Roster roster, int term) {}

    private record PodStorage(String podUid, Storage storage) {}

    private final Map<Key, PodStorage> storageByPod = new HashMap<>();
    private @Nullable Deferral pendingDeferral;

    Optional<Deferral> pendingDeferral() {
        return Optional.ofNullable(pendingDeferral);
    }

    void setPendingDeferral(@Nullable Deferral deferral) {
        pendingDeferral = deferral;
    }

    /** Looks up the PVCs of a scheduled pod once, because Kubernetes does not delete them while it exists. */
    Storage storageOf(Pod pod, Supplier<Optional<Storage>> lookUp) {
        String uid = pod.getMetadata().getUid();
        PodStorage known = storageByPod.get(Key.of(pod));
        if (known != null && known.podUid().equals(uid)) {
            return known.storage();
        }
        Optional<Storage> found = pod.getSpec().getNodeName() == null ? Optional.empty() : lookUp.get();
        found.ifPresent(storage -> storageByPod.put(Key.of(pod), new PodStorage(uid, storage)));
        return found.orElse(Storage.UNKNOWN);
    }
}
