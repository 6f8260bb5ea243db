package io.davit.backup;

import io.davit.operator.RbacRule;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.Repository;
import io.davit.repository.error.RepositoryException;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Garbage-collects each location at most once an hour. A Lease records the last collection. */
@RbacRule(
        apiGroups = "coordination.k8s.io",
        resources = "leases",
        verbs = {"create", "update"},
        allNamespaces = true)
final class LocationGarbageCollector {

    private static final Logger LOG = LoggerFactory.getLogger(LocationGarbageCollector.class);
    private static final Duration COLLECTION_INTERVAL = Duration.ofHours(1);
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final ClusterClient api;
    private final String operatorNamespace;
    private final String holderIdentity;
    private final InstantSource clock;

    /**
     * @param operatorNamespace the operator's namespace, which holds the Lease of the default location
     * @param holderIdentity unique to each operator instance
     */
    LocationGarbageCollector(ClusterClient api, String operatorNamespace, String holderIdentity, InstantSource clock) {
        this.api = api;
        this.operatorNamespace = operatorNamespace;
        this.holderIdentity = holderIdentity;
        this.clock = clock;
    }

    /** Returns whether this cluster has collected the location's garbage before, and the next collection is due. */
    boolean isNextCollectionDue(String namespace, LocalObjectReference location) {
        return api.get(Lease.class, namespace, leaseName(location))
                .filter(lease -> !isRecentlyAcquired(lease, clock.instant()))
                .isPresent();
    }

    /** @param location null for the operator's default location */
    void collect(String namespace, @Nullable LocalObjectReference location, Repository repository) {
        boolean isDue = location == null
                ? tryAcquireLease(operatorNamespace, "davit-backup")
                : tryAcquireLease(namespace, leaseName(location));
        if (isDue) {
            try {
                LOG.info("Garbage-collected a backup location: {}", repository.collectGarbage());
            } catch (RepositoryException e) {
                if (e.reason() != RepositoryException.Reason.Denied) {
                    throw e;
                }
                LOG.info("No space is freed while a backup location denies deletes: {}", e.getMessage());
            }
        }
    }

    private static String leaseName(LocalObjectReference location) {
        return "davit-backup-" + location.getName();
    }

    /** Acquires the Lease, unless it was acquired within the last hour. */
    private boolean tryAcquireLease(String namespace, String name) {
        Instant now = clock.instant();
        Optional<Lease> existingLease = api.get(Lease.class, namespace, name);
        if (existingLease.filter(lease -> isRecentlyAcquired(lease, now)).isPresent()) {
            return false;
        }
        ZonedDateTime time = now.atZone(ZoneOffset.UTC);
        Lease lease = existingLease
                .map(LeaseBuilder::new)
                .orElseGet(LeaseBuilder::new)
                .editOrNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .editOrNewSpec()
                .withHolderIdentity(holderIdentity)
                .withRenewTime(time)
                .withLeaseDurationSeconds(Math.toIntExact(COLLECTION_INTERVAL.toSeconds()))
                .endSpec()
                .build();
        try {
            if (existingLease.isPresent()) {
                api.update(lease);
            } else {
                api.create(lease);
            }
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                return false; // another instance acquired it first
            }
            throw e;
        }
    }

    /** Returns whether the Lease was acquired recently. A future time is treated as a clock error. */
    private static boolean isRecentlyAcquired(Lease lease, Instant now) {
        if (lease.getSpec() == null || lease.getSpec().getRenewTime() == null) {
            return false;
        }
        Instant renewed = lease.getSpec().getRenewTime().toInstant();
        return !renewed.isAfter(now.plus(MAX_CLOCK_SKEW))
                && renewed.plus(COLLECTION_INTERVAL).isAfter(now);
    }
}
