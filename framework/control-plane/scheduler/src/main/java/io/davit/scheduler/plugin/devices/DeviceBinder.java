package io.davit.scheduler.plugin.devices;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.Kind;
import io.davit.scheduler.plugin.SchedulingException;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Writes the allocations and reservations of ResourceClaims. */
public final class DeviceBinder {

    private static final String FIELD_MANAGER = "kube-scheduler";
    private static final Kind<ResourceClaim> RESOURCE_CLAIM_KIND = Kind.of(ResourceClaim.class);

    /** The finalizer that protects an allocated claim. */
    private static final String DELETE_PROTECTION_FINALIZER = "resource.kubernetes.io/delete-protection";

    private final Cluster cluster;
    private final Cache<ResourceClaim> claimCache;

    public DeviceBinder(Cluster cluster, Cache<ResourceClaim> claimCache) {
        this.cluster = cluster;
        this.claimCache = claimCache;
    }

    /** Writes the claims. Returns false if one was modified concurrently or deleted. */
    public boolean bindClaims(List<ResourceClaim> assumed) {
        try {
            assumed.forEach(this::bindClaim);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 409) {
                return false;
            }
            throw e;
        }
    }

    private void bindClaim(ResourceClaim claim) {
        ObjectMeta meta = claim.getMetadata();
        if (!meta.getFinalizers().contains(DELETE_PROTECTION_FINALIZER)) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            ObjectNode changes = patch.putObject("metadata").put("resourceVersion", meta.getResourceVersion());
            meta.getFinalizers().forEach(changes.withArray("finalizers")::add);
            changes.withArray("finalizers").add(DELETE_PROTECTION_FINALIZER);
            meta = cluster.api()
                    .merge(ResourceClaim.class, meta, patch, FIELD_MANAGER)
                    .getMetadata();
        }
        replaceStatus(new ResourceClaimBuilder(claim)
                .withMetadata(meta)
                .editStatus()
                .editAllocation()
                .withAllocationTimestamp(allocationTimestamp(claim))
                .endAllocation()
                .endStatus()
                .build());
    }

    /** Returns the allocation timestamp, at which the drivers' binding timeout starts. */
    private String allocationTimestamp(ResourceClaim claim) {
        String before = claim.getStatus().getAllocation().getAllocationTimestamp();
        return before == null ? cluster.now().truncatedTo(ChronoUnit.SECONDS).toString() : before;
    }

    /**
     * Returns how long to wait for drivers to prepare the devices, or empty if they are ready.
     *
     * @throws SchedulingException if preparation failed; the devices are then deallocated
     */
    public Optional<Duration> remainingBindingWait(List<ResourceClaim> used) {
        try {
            return BindingConditions.remainingBindingTimeout(used, cluster.now());
        } catch (SchedulingException e) {
            used.stream().filter(BindingConditions::isPreparedForSinglePod).forEach(this::deallocate);
            throw e;
        }
    }

    /** Deallocates a claim whose only pod does not fit on the nodes that can access its devices. */
    public void deallocate(ResourceClaim claim) {
        try {
            replaceStatus(
                    new ResourceClaimBuilder(claim).withNewStatus().endStatus().build());
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
        }
    }

    private void replaceStatus(ResourceClaim claim) {
        ObjectMeta meta = claim.getMetadata();
        String path =
                RESOURCE_CLAIM_KIND.path(meta.getNamespace(), meta.getName()) + "/status?fieldManager=" + FIELD_MANAGER;
        claimCache.write(
                Key.of(claim), () -> cluster.api().send("PUT", path, "application/json", claim, ResourceClaim.class));
    }
}
