package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a replica remembers about the members of one resource. Only its reconciliations use it, one at a time. */
public final class MemberMemory {

    /**
     * A guard has deferred a removal, which the stored roster still shows as begun.
     *
     * @param stored the text of that roster
     */
    record Deferral(String stored, Roster roster) {}

    /** @param terminating whether one of the PVCs goes when the pod does */
    record Claims(Storage storage, boolean terminating) {
        static final Claims UNKNOWN = new Claims(Storage.UNKNOWN, false);
    }

    private record PodClaims(String podUid, Claims claims) {}

    private record Wait(Member.Id member, Offer.Type step) {}

    private final Map<Key, PodClaims> claimsByPod = new HashMap<>();
    private Map<Wait, Instant> deferredSince = Map.of();
    private @Nullable Deferral pendingDeferral;

    Optional<Deferral> pendingDeferral() {
        return Optional.ofNullable(pendingDeferral);
    }

    void setPendingDeferral(@Nullable Deferral deferral) {
        pendingDeferral = deferral;
    }

    /** See {@link ProcedureEffects#recordDeferred}. */
    Instant recordDeferred(List<Offer> offers, Instant now) {
        List<Wait> waits = offers.stream()
                .map(offer -> new Wait(offer.member().id(), offer.type()))
                .toList();
        Map<Wait, Instant> before = deferredSince;
        deferredSince = waits.stream()
                .collect(Collectors.toUnmodifiableMap(wait -> wait, wait -> before.getOrDefault(wait, now)));
        return waits.isEmpty() ? now : before.getOrDefault(waits.getFirst(), now);
    }

    /** Looks up the PVCs of a scheduled pod once, because Kubernetes does not delete them while it exists. */
    Claims claimsOf(Pod pod, Supplier<Optional<Claims>> lookUp) {
        String uid = pod.getMetadata().getUid();
        PodClaims known = claimsByPod.get(Key.of(pod));
        if (known != null && known.podUid().equals(uid)) {
            return known.claims();
        }
        Optional<Claims> found = pod.getSpec().getNodeName() == null ? Optional.empty() : lookUp.get();
        found.ifPresent(claims -> claimsByPod.put(Key.of(pod), new PodClaims(uid, claims)));
        return found.orElse(Claims.UNKNOWN);
    }

    void forgetClaimsOf(Key pod) {
        claimsByPod.remove(pod);
    }
}
