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

    private final ObjectLister<ResourceClaim> written;
    private final Map<Key, Promise> promises = new ConcurrentHashMap<>();

    private record Promise(String pod, ResourceClaim claim) {}

    public ClaimAssumeCache(ObjectLister<ResourceClaim> written) {
        this.written = written;
    }

    @Override
    public Optional<ResourceClaim> get(Key key) {
        return written.get(key).map(this::asPromised);
    }

    @Override
    public List<ResourceClaim> all() {
        return promises.isEmpty()
                ? written.all()
                : written.all().stream().map(this::asPromised).toList();
    }

    private ResourceClaim asPromised(ResourceClaim claim) {
        Promise promise = promises.get(Key.of(claim));
        return promise == null
                        || !promise.claim()
                                .getMetadata()
                                .getUid()
                                .equals(claim.getMetadata().getUid())
                ? claim
                : promise.claim();
    }

    /** Assumes the updated claims for a pod. */
    public void promise(String pod, List<ResourceClaim> claims) {
        claims.forEach(claim -> promises.put(Key.of(claim), new Promise(pod, claim)));
    }

    /** Returns the claims assumed for the pod. */
    public List<ResourceClaim> of(String pod) {
        return promises.isEmpty()
                ? List.of()
                : promises.values().stream()
                        .filter(each -> each.pod().equals(pod))
                        .map(Promise::claim)
                        .toList();
    }

    /** Forgets the pod's assumed claims, whether they were written or not. */
    public void forget(String pod) {
        promises.values().removeIf(each -> each.pod().equals(pod));
    }
}
