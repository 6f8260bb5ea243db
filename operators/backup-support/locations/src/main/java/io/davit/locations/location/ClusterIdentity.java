package io.davit.locations.location;

import io.davit.locations.Disruptions;
import io.davit.model.internal.ClusterAnnotations;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.retry.RetryPolicy;

/**
 * Identifies a cluster by the UID of its {@code kube-system} namespace.
 *
 * <p>A restored cluster has the UID of the original, which may still be running. It therefore gets a random suffix, which is stored in a Lease. Davit's API server
 * {@linkplain ClusterAnnotations#COPY_ID publishes} that its store is a copy. A restore of etcd leaves only a bump of the revision. Any other clone is
 * recognized once a run has a higher revision under the same ID.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/resource/k8s/#cluster">k8s.cluster.uid</a>
 * @see <a href="https://etcd.io/docs/v3.6/op-guide/recovery/">Restoring etcd with a revision bump</a>
 */
public final class ClusterIdentity {

    /** The name of the Lease in the operator's namespace. */
    public static final String LEASE_NAME = "davit-cluster-identity";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdentity.class);
    private static final String SUFFIX_SEPARATOR = ".";

    /** The revision bump that Davit applies, and that the etcd documentation recommends. */
    private static final long REVISION_BUMP = 1_000_000_000;

    /** Some stores use nanoseconds as resource versions, whose gaps mean nothing. A restore continues far below, at microseconds. */
    private static final long MIN_TIMESTAMP_REVISION = 100_000_000_000_000_000L;

    private static final RetryPolicy ON_CONFLICT = RetryPolicy.builder()
            .maxRetries(2)
            .delay(Duration.ZERO)
            .predicate(e -> e instanceof KubernetesClientException api && api.getCode() == 409)
            .build();

    private final ClusterClient api;
    private final String namespace;

    /** @param namespace the operator's namespace */
    public ClusterIdentity(ClusterClient api, String namespace) {
        this.api = api;
        this.namespace = namespace;
    }

    /** Returns whether the ID is that of a cluster that was restored from a snapshot. */
    public static boolean isRestored(String id) {
        return id.contains(SUFFIX_SEPARATOR);
    }

    /** Returns the UID of the {@code kube-system} namespace of the cluster with this ID. */
    public static String kubeSystemUid(String id) {
        return isRestored(id) ? id.substring(0, id.indexOf(SUFFIX_SEPARATOR)) : id;
    }

    /**
     * Returns the cluster's ID and current revision. Nothing is cached, because the operator may outlive a restore.
     *
     * @param runs runs that were read before this call
     */
    public Origin identify(List<Run> runs) {
        return Disruptions.retry(ON_CONFLICT, () -> identifyOnce(runs));
    }

    private Origin identifyOnce(List<Run> runs) {
        Optional<Lease> lease = api.get(Lease.class, namespace, LEASE_NAME);
        NamespaceList list =
                api.read("/api/v1/namespaces?fieldSelector=metadata.name%3Dkube-system", NamespaceList.class);
        ObjectMeta system = list.getItems().stream()
                .findFirst()
                .map(Namespace::getMetadata)
                .orElseThrow(() -> new Waiting(
                        "Missing", "the namespace kube-system, which identifies the cluster, does not exist"));
        long revision = parseRevision(list.getMetadata().getResourceVersion());
        long gap = annotation(system, ClusterAnnotations.SKIPS_REVISIONS).isEmpty()
                ? revision
                        - parseRevision(
                                lease.map(Lease::getMetadata).orElse(system).getResourceVersion())
                : 0;
        String copyId = annotation(system, ClusterAnnotations.COPY_ID);
        String knownCopyId = lease.map(each -> annotation(each.getMetadata(), ClusterAnnotations.COPY_ID))
                .orElse("");
        String id = lease.map(Lease::getSpec)
                .map(spec -> spec.getHolderIdentity())
                .filter(holder -> kubeSystemUid(holder).equals(system.getUid()))
                .orElse(system.getUid());

        boolean rolledBack = revision > 0
                && runs.stream()
                        .anyMatch(run -> run.cluster().equals(Optional.of(id)) && run.clusterRevision() > revision);
        boolean copied = !copyId.isEmpty() && !copyId.equals(knownCopyId);
        if (copied || gap >= REVISION_BUMP || rolledBack) {
            String newId = system.getUid()
                    + SUFFIX_SEPARATOR
                    + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
            saveId(lease, newId, copied ? copyId : knownCopyId);
            LOG.warn(
                    "This cluster may have been restored from a snapshot of cluster {}. Its ID is now {}, and retention ignores earlier backups until they are taken over",
                    id,
                    newId);
            return new Origin(newId, revision);
        }
        if (lease.isEmpty() || gap >= REVISION_BUMP / 10) {
            renewLease(lease, id, knownCopyId);
        }
        return new Origin(id, revision);
    }

    /** Keeps ordinary writes from adding up to a bump. A failure, as on a full etcd, must not prevent a backup. */
    private void renewLease(Optional<Lease> lease, String id, String copyId) {
        try {
            saveId(lease, id, copyId);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                throw e;
            }
            LOG.debug("Cannot renew Lease {}/{}", namespace, LEASE_NAME, e);
        }
    }

    private void saveId(Optional<Lease> before, String id, String copyId) {
        Lease lease = before.map(LeaseBuilder::new)
                .orElseGet(LeaseBuilder::new)
                .editOrNewMetadata()
                .withNamespace(namespace)
                .withName(LEASE_NAME)
                .addToAnnotations(ClusterAnnotations.COPY_ID, copyId)
                .endMetadata()
                .editOrNewSpec()
                .withHolderIdentity(id)
                // An update that changes nothing would keep the resource version.
                .withLeaseTransitions(before.map(Lease::getSpec)
                                .map(spec -> spec.getLeaseTransitions())
                                .orElse(0)
                        + 1)
                .endSpec()
                .build();
        if (before.isPresent()) {
            api.update(lease);
        } else {
            api.create(lease);
        }
    }

    private static String annotation(ObjectMeta metadata, String name) {
        return metadata.getAnnotations() == null
                ? ""
                : metadata.getAnnotations().getOrDefault(name, "");
    }

    /** Returns 0 if the resource version is not a counter. */
    private static long parseRevision(String resourceVersion) {
        try {
            long revision = Long.parseLong(resourceVersion);
            return revision < MIN_TIMESTAMP_REVISION ? revision : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
