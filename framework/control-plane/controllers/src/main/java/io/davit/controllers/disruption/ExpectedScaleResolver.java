package io.davit.controllers.disruption;

import io.davit.controllers.workloads.ControllerRefs;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sums the desired replicas of the controllers of a set of pods. */
final class ExpectedScaleResolver {

    private final Cache<Deployment> deployments;
    private final Cache<ReplicaSet> replicaSets;
    private final Cache<StatefulSet> statefulSets;
    private final Cache<ReplicationController> replicationControllers;
    private final ScaleSubresourceReader scaleSubresourceReader;

    ExpectedScaleResolver(Cluster cluster) {
        deployments = cluster.cache(Deployment.class);
        replicaSets = cluster.cache(ReplicaSet.class);
        statefulSets = cluster.cache(StatefulSet.class);
        replicationControllers = cluster.cache(ReplicationController.class);
        scaleSubresourceReader = new ScaleSubresourceReader(cluster.api());
    }

    /** Thrown when the scale of a pod's controller cannot be determined. */
    static final class UnknownScaleException extends Exception {

        private static final long serialVersionUID = 1;

        UnknownScaleException(String message) {
            super(message);
        }
    }

    private record ControllerScale(String uid, int replicas) {}

    /** Returns the total scale. Pods without a controller are ignored. */
    int totalReplicas(List<Pod> pods) throws UnknownScaleException {
        Map<String, Integer> sizes = new HashMap<>();
        for (Pod pod : pods) {
            Optional<OwnerReference> owner = ControllerRefs.controllerOf(pod);
            if (owner.isEmpty() || sizes.containsKey(owner.get().getUid())) {
                continue;
            }
            ControllerScale size = scaleOf(pod.getMetadata().getNamespace(), owner.get())
                    .orElseThrow(() -> new UnknownScaleException("found no controllers for pod \"%s\""
                            .formatted(pod.getMetadata().getName())));
            sizes.put(size.uid(), size.replicas());
        }
        return sizes.values().stream().mapToInt(Integer::intValue).sum();
    }

    private Optional<ControllerScale> scaleOf(String namespace, OwnerReference owner) throws UnknownScaleException {
        Key key = new Key(namespace, owner.getName());
        return switch (owner.getKind()) {
            case "ReplicaSet" -> replicaSetScale(key, owner);
            case "Deployment" ->
                deployments
                        .get(key)
                        .map(deployment -> new ControllerScale(
                                owner.getUid(), deployment.getSpec().getReplicas()));
            case "StatefulSet" ->
                statefulSets
                        .get(key)
                        .map(statefulSet -> new ControllerScale(
                                owner.getUid(), statefulSet.getSpec().getReplicas()));
            case "ReplicationController" ->
                replicationControllers
                        .get(key)
                        .map(controller -> new ControllerScale(
                                owner.getUid(), controller.getSpec().getReplicas()));
            default ->
                scaleSubresourceReader
                        .readDesiredReplicas(namespace, owner)
                        .map(replicas -> new ControllerScale(owner.getUid(), replicas));
        };
    }

    /** Returns the scale of a ReplicaSet, or of the Deployment that owns it. */
    private Optional<ControllerScale> replicaSetScale(Key key, OwnerReference owner) throws UnknownScaleException {
        Optional<ReplicaSet> set = replicaSets.get(key);
        Optional<OwnerReference> deployment = set.flatMap(ControllerRefs::controllerOf)
                .filter(controllerRef -> controllerRef.getKind().equals("Deployment"));
        return deployment.isPresent()
                ? scaleOf(String.valueOf(key.namespace()), deployment.get())
                : set.map(replicaSet ->
                        new ControllerScale(owner.getUid(), replicaSet.getSpec().getReplicas()));
    }
}
