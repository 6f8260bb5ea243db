package io.davit.controllers.workloads.replicas;

import io.davit.controllers.workloads.ControlledObjects;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.controllers.workloads.ControllerRefs;
import io.davit.controllers.workloads.PodControl;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Creates and deletes pods to maintain the desired replicas of ReplicaSets or ReplicationControllers.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/">ReplicaSet</a>
 */
public final class ReplicaSetController<T extends HasMetadata> implements Controller {

    private static final int BURST_REPLICAS = 500;

    /*
     * Each pod change causes a sync that counts all pods of the ReplicaSet. Syncs of a large ReplicaSet are throttled,
     * so that each covers many changes. Otherwise the controller would keep a CPU busy while the pods start.
     */
    private static final int SYNC_THROTTLE_POD_THRESHOLD = 500;
    private static final Duration SYNC_DELAY_PER_POD = Duration.ofNanos(50_000);

    private final String name;
    private final String eventSource;
    private final ReplicaSetAdapter<T> adapter;

    private ReplicaSetController(String name, String eventSource, ReplicaSetAdapter<T> adapter) {
        this.name = name;
        this.eventSource = eventSource;
        this.adapter = adapter;
    }

    public static ReplicaSetController<ReplicaSet> ofReplicaSets() {
        return new ReplicaSetController<>(
                "replicaset-controller", "replicaset-controller", new ReplicaSetAdapter.ForReplicaSet());
    }

    public static ReplicaSetController<ReplicationController> ofReplicationControllers() {
        return new ReplicaSetController<>(
                "replicationcontroller-controller",
                "replication-controller",
                new ReplicaSetAdapter.ForReplicationController());
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<T> owners = cluster.watch(adapter.kind(), Key::of);
        ControlledObjects<T, Pod> pods = new ControlledObjects<>(
                cluster, adapter.kind(), Pod.class, owner -> adapter.spec(owner).getSelector());
        ReplicaSetReconciler worker = new ReplicaSetReconciler(
                cluster, pods, new PodControl<>(cluster, eventSource, pods), new RelatedPods(cluster));
        return ControllerClient.requeueOnConflict(
                key -> owners.get(key).map(worker::sync).orElse(Result.done()));
    }

    private final class ReplicaSetReconciler {

        private final Cluster cluster;
        private final ControlledObjects<T, Pod> pods;
        private final PodControl<T> podControl;
        private final RelatedPods relatedPods;

        ReplicaSetReconciler(
                Cluster cluster, ControlledObjects<T, Pod> pods, PodControl<T> podControl, RelatedPods relatedPods) {
            this.cluster = cluster;
            this.pods = pods;
            this.podControl = podControl;
            this.relatedPods = relatedPods;
        }

        Result sync(T owner) {
            Optional<ReplicaSetStatusCalculator.Failure> failure = Optional.empty();
            List<Pod> all = pods.claimObjects(owner);
            if (owner.getMetadata().getDeletionTimestamp() == null) {
                List<Pod> active = activePods(all);
                int missing = adapter.spec(owner).getReplicas() - active.size();
                try {
                    manageReplicas(owner, active, missing);
                } catch (KubernetesClientException e) {
                    failure = Optional.of(
                            new ReplicaSetStatusCalculator.Failure(missing > 0 ? "FailedCreate" : "FailedDelete", e));
                }
                if (missing != 0) {
                    all = pods.claimObjects(owner);
                }
            }
            Instant now = cluster.now();
            ReplicaSetStatus before = adapter.status(owner);
            ReplicaSetStatusCalculator status =
                    new ReplicaSetStatusCalculator(adapter.spec(owner), activePods(all), terminatingPods(all), now);
            ReplicaSetStatus after = status.toStatus(before, owner.getMetadata().getGeneration(), failure);
            T reported = adapter.withStatus(owner, after);
            if (!reported.equals(adapter.withStatus(owner, before))) {
                pods.replaceStatus(reported);
            }
            if (failure.isPresent()) {
                throw failure.get().cause();
            }
            if (all.size() > SYNC_THROTTLE_POD_THRESHOLD
                    && all.size() == adapter.spec(owner).getReplicas()) {
                LockSupport.parkNanos(
                        SYNC_DELAY_PER_POD.multipliedBy(all.size()).toNanos());
            }
            return status.nextAvailableTime()
                    .map(time -> Result.requeueAfter(Duration.between(now, time)))
                    .orElse(Result.done());
        }

        private void manageReplicas(T owner, List<Pod> active, int missing) {
            if (missing > 0) {
                Pod pod = PodControl.podFromTemplate(owner, adapter.spec(owner).getTemplate());
                podControl.create(owner, Collections.nCopies(Math.min(missing, BURST_REPLICAS), pod));
            } else if (missing < 0) {
                List<Pod> surplus = DeletionOrder.podsToDelete(
                        active, Math.min(-missing, BURST_REPLICAS), relatedPods.forOwner(owner), cluster.now());
                podControl.delete(owner, surplus);
            }
        }

        private List<Pod> activePods(List<Pod> all) {
            return all.stream()
                    .filter(pod -> !PodStates.isTerminal(pod) && !pods.isDeleted(pod))
                    .toList();
        }

        private List<Pod> terminatingPods(List<Pod> all) {
            return all.stream()
                    .filter(pod -> !PodStates.isTerminal(pod) && pods.isDeleted(pod))
                    .toList();
        }
    }

    /** The active pods of the same Deployment, by node. Pods on nodes with more replicas are deleted first. */
    private static final class RelatedPods {

        private final Cache<ReplicaSet> replicaSets;
        private final Cache<Pod> pods;

        RelatedPods(Cluster cluster) {
            this.replicaSets = ControlledObjects.cacheByController(cluster, ReplicaSet.class);
            this.pods = ControlledObjects.cacheByController(cluster, Pod.class);
        }

        List<Pod> forOwner(HasMetadata owner) {
            Stream<String> uids = ControllerRefs.controllerOf(owner)
                    .map(deployment -> ControlledObjects.controlledBy(replicaSets, deployment.getUid()).stream()
                            .map(set -> set.getMetadata().getUid()))
                    .orElseGet(() -> Stream.of(owner.getMetadata().getUid()));
            return uids.flatMap(uid -> ControlledObjects.controlledBy(pods, uid).stream())
                    .filter(pod -> !PodStates.isTerminal(pod)
                            && Objects.isNull(pod.getMetadata().getDeletionTimestamp()))
                    .toList();
        }
    }
}
