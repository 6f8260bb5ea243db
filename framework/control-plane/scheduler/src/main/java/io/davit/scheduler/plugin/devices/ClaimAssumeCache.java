package io.davit.scheduler.plugin.devices;

import io.davit.operator.cache.Key;
import io.davit.scheduler.cluster.ObjectLister;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An assume cache: overlays ResourceClaims with allocations that are not written yet, so that no device is allocated
 * twice.
 */
public final class ClaimAssumeCache implements ObjectLister<ResourceClaim> {

    private final ObjectLister<ResourceClaim> lister;
    private final Map<Key, AssumedClaim> assumedClaims = new ConcurrentHashMap<>();

    private record AssumedClaim(String podUid, ResourceClaim claim) {}

    public ClaimAssumeCache(ObjectLister<ResourceClaim> lister) {
        this.lister = lister;
    }

    @Override
    public Optional<ResourceClaim> get(Key key) {
        return lister.get(key).map(this::assumedOrCached);
    }

    @Override
    public List<ResourceClaim> all() {
        return assumedClaims.isEmpty()
                ? lister.all()
                : lister.all().stream().map(this::assumedOrCached).toList();
    }

    private ResourceClaim assumedOrCached(ResourceClaim claim) {
        AssumedClaim assumption = assumedClaims.get(Key.of(claim));
        return assumption == null
                        || !assumption
                                .claim()
                                .getMetadata()
                                .getUid()
                                .equals(claim.getMetadata().getUid())
                ? claim
                : assumption.claim();
    }

    /** Assumes the updated claims for a pod. */
    public void assume(String podUid, List<ResourceClaim> claims) {
        claims.forEach(claim -> assumedClaims.put(Key.of(claim), new AssumedClaim(podUid, claim)));
    }

    /** Returns the claims assumed for the pod. */
    public List<ResourceClaim> assumedClaimsOf(String podUid) {
        return assumedClaims.isEmpty()
                ? List.of()
                : assumedClaims.values().stream()
                        .filter(each -> each.podUid().equals(podUid))
                        .map(AssumedClaim::claim)
                        .toList();
    }

    /** Forgets the pod's assumed claims, whether they were written or not. */
    public void forget(String podUid) {
        assumedClaims.values().removeIf(each -> each.podUid().equals(podUid));
    }
}
