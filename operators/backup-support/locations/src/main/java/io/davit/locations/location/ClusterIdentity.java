package io.davit.locations.location;

import io.davit.locations.Disruptions;
import io.davit.model.internal.ClusterAnnotations;
import io.davit.operator.Waiting;
import io.davit.operator.client.ClusterClient;
import io.davit.repository.run.Origin;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.retry.RetryPolicy;

/**
 * Identifies a cluster by the UID of its {@code kube-system} namespace.
 *
 * <p>A restored cluster has the UID of the original, which may still be running. It therefore gets a random suffix, which is stored in a Lease. Davit's API server
 * {@linkplain ClusterAnnotations#COPY_ID publishes} that its store is a copy. A restore of etcd leaves only a bump of the revision.
 *
 * <p>Any other clone is recognized by a run that has this cluster's ID, but was started elsewhere. Neither cluster can tell which one is the
 * original, so both give up the ID: the first one when it finds such a run, and the other when it finds a run of the first.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/resource/k8s/#cluster">k8s.cluster.uid</a>
 * @see <a href="https://etcd.io/docs/v3.6/op-guide/recovery/">Restoring etcd with a revision bump</a>
 */
public final class ClusterIdentity {

    /** The name of the Lease in the operator's namespace. */
    public static final String LEASE_NAME = "davit-cluster-identity";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdentity.class);
    private static final String SUFFIX_SEPARATOR = ".";
    private static final String ABANDONED_ID_ANNOTATION = "davit.io/abandoned-id";
    private static final String STARTED_RUNS_ANNOTATION = "davit.io/started-runs";
    private static final Lock START_LOCK = new ReentrantLock();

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
        return Disruptions.retry(ON_CONFLICT, () -> identifyOnce(runs, (_, _) -> false, UnaryOperator.identity()));
    }

    /**
     * Like {@link #identify(List)}, but also gives up the ID if a run has it that this cluster did not start.
     *
     * @param runs runs that were read before this call
     */
    public Origin identify(List<Run> runs, KnownRuns known) {
        return Disruptions.retry(
                ON_CONFLICT, () -> identifyOnce(runs, known::wasStartedElsewhere, UnaryOperator.identity()));
    }

    /** Records that a BackupRun or EtcdSnapshot is about to write a run. If that fails, only the object itself shows it. */
    public void recordStart(HasMetadata object, Instant now) {
        // Runs that start together would use up their retries on each other.
        START_LOCK.lock();
        try {
            Disruptions.retry(
                    ON_CONFLICT,
                    () -> identifyOnce(
                            List.of(),
                            (_, _) -> false,
                            started -> started.with(object.getMetadata().getUid(), now)));
        } finally {
            START_LOCK.unlock();
        }
    }

    /** What the Lease holds. */
    private record State(String id, String copyId, String abandonedId, StartedRuns started) {

        static State of(Optional<Lease> lease, String kubeSystemUid) {
            ObjectMeta metadata = lease.map(Lease::getMetadata).orElseGet(ObjectMeta::new);
            return new State(
                    lease.map(Lease::getSpec)
                            .map(LeaseSpec::getHolderIdentity)
                            .filter(holder -> kubeSystemUid(holder).equals(kubeSystemUid))
                            .orElse(kubeSystemUid),
                    annotation(metadata, ClusterAnnotations.COPY_ID),
                    annotation(metadata, ABANDONED_ID_ANNOTATION),
                    StartedRuns.parse(annotation(metadata, STARTED_RUNS_ANNOTATION)));
        }
    }

    private Origin identifyOnce(
            List<Run> runs, BiPredicate<Run, StartedRuns> startedElsewhere, UnaryOperator<StartedRuns> addStart) {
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
        State state = State.of(lease, system.getUid());
        String id = state.id();
        StartedRuns started = addStart.apply(state.started());
        String copyId = annotation(system, ClusterAnnotations.COPY_ID);
        boolean copied = !copyId.isEmpty() && !copyId.equals(state.copyId());
        boolean restored = copied || gap >= REVISION_BUMP;
        boolean shared = runs.stream()
                .anyMatch(run -> run.abandonedClusterId().equals(Optional.of(id))
                        || (run.cluster().equals(Optional.of(id))
                                && ((revision > 0 && run.clusterRevision() > revision)
                                        || startedElsewhere.test(run, started))));
        if (restored || shared) {
            State next = new State(
                    system.getUid()
                            + SUFFIX_SEPARATOR
                            + HexFormat.of()
                                    .toHexDigits(ThreadLocalRandom.current().nextInt()),
                    copied ? copyId : state.copyId(),
                    restored ? "" : id,
                    started);
            save(lease, next);
            LOG.warn(
                    "{} {}. Its ID is now {}, and retention ignores earlier backups until they are taken over",
                    restored
                            ? "This cluster may have been restored from a snapshot of cluster"
                            : "This cluster is a copy or has one, because another cluster has used its ID",
                    id,
                    next.id());
            return new Origin(next.id(), revision, next.abandonedId());
        }
        if (lease.isEmpty() || gap >= REVISION_BUMP / 10 || !started.equals(state.started())) {
            renewLease(lease, new State(id, state.copyId(), state.abandonedId(), started));
        }
        return new Origin(id, revision, state.abandonedId());
    }

    /** Also keeps ordinary writes from adding up to a bump. A failure, as on a full etcd, must not prevent a backup. */
    private void renewLease(Optional<Lease> lease, State state) {
        try {
            save(lease, state);
        } catch (KubernetesClientException e) {
            if (e.getCode() == 409) {
                throw e;
            }
            LOG.debug("Cannot renew Lease {}/{}", namespace, LEASE_NAME, e);
        }
    }

    private void save(Optional<Lease> before, State state) {
        Lease lease = before.map(LeaseBuilder::new)
                .orElseGet(LeaseBuilder::new)
                .editOrNewMetadata()
                .withNamespace(namespace)
                .withName(LEASE_NAME)
                .addToAnnotations(ClusterAnnotations.COPY_ID, state.copyId())
                .addToAnnotations(ABANDONED_ID_ANNOTATION, state.abandonedId())
                .addToAnnotations(STARTED_RUNS_ANNOTATION, state.started().format())
                .endMetadata()
                .editOrNewSpec()
                .withHolderIdentity(state.id())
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
