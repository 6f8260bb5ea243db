package io.davit.test;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status that a controller sets on a healthy object. */
final class SimulatedStatus {

    /** An address from the range reserved for documentation. */
    private static final String LOAD_BALANCER_IP = "192.0.2.1";

    private SimulatedStatus() {}

    /** Returns whether the object's readiness depends on its pods, and so on a node. */
    static boolean dependsOnPods(HasMetadata object) {
        return object instanceof Deployment
                || object instanceof StatefulSet
                || object instanceof ReplicaSet
                || object instanceof DaemonSet
                || object instanceof Job
                || object instanceof Pod;
    }

    /** @throws IllegalArgumentException for kinds that are ready as soon as they exist */
    static Object statusFor(HasMetadata object) {
        long generation = object.getMetadata().getGeneration() == null
                ? 0
                : object.getMetadata().getGeneration();
        return switch (object) {
            case Deployment it ->
                deploymentStatus(generation, defaultToOne(it.getSpec().getReplicas()));
            case StatefulSet it ->
                statefulSetStatus(generation, defaultToOne(it.getSpec().getReplicas()));
            case ReplicaSet it ->
                replicaSetStatus(generation, defaultToOne(it.getSpec().getReplicas()));
            case DaemonSet it -> daemonSetStatus(generation);
            case Job it -> jobStatus(defaultToOne(it.getSpec().getCompletions()));
            case Pod it -> podStatus(it);
            case PersistentVolumeClaim it ->
                new PersistentVolumeClaimStatusBuilder()
                        .withPhase("Bound")
                        .withAccessModes(it.getSpec().getAccessModes())
                        .withCapacity(it.getSpec().getResources().getRequests())
                        .build();
            case Service it -> Map.of("loadBalancer", Map.of("ingress", List.of(Map.of("ip", LOAD_BALANCER_IP))));
            case Ingress it -> Map.of("loadBalancer", Map.of("ingress", List.of(Map.of("ip", LOAD_BALANCER_IP))));
            case GenericKubernetesResource it
            when ObjectRef.of(it).isCustomResource() ->
                Map.of(
                        "observedGeneration",
                        generation,
                        "conditions",
                        List.of(Map.of(
                                "type", "Ready",
                                "status", "True",
                                "reason", "Pretended",
                                "message", "",
                                "lastTransitionTime", currentTimestamp())));
            default ->
                throw new IllegalArgumentException(
                        "a " + object.getKind() + " is ready as soon as it exists; there is nothing to pretend");
        };
    }

    private static Object deploymentStatus(long generation, int replicas) {
        return new DeploymentStatusBuilder()
                .withObservedGeneration(generation)
                .withReplicas(replicas)
                .withUpdatedReplicas(replicas)
                .withReadyReplicas(replicas)
                .withAvailableReplicas(replicas)
                .addNewCondition()
                .withType("Available")
                .withStatus("True")
                .withReason("MinimumReplicasAvailable")
                .endCondition()
                .addNewCondition()
                .withType("Progressing")
                .withStatus("True")
                .withReason("NewReplicaSetAvailable")
                .endCondition()
                .build();
    }

    private static Object statefulSetStatus(long generation, int replicas) {
        return new StatefulSetStatusBuilder()
                .withObservedGeneration(generation)
                .withReplicas(replicas)
                .withCurrentReplicas(replicas)
                .withUpdatedReplicas(replicas)
                .withReadyReplicas(replicas)
                .withAvailableReplicas(replicas)
                .build();
    }

    private static Object replicaSetStatus(long generation, int replicas) {
        return new ReplicaSetStatusBuilder()
                .withObservedGeneration(generation)
                .withReplicas(replicas)
                .withFullyLabeledReplicas(replicas)
                .withReadyReplicas(replicas)
                .withAvailableReplicas(replicas)
                .build();
    }

    /** Returns the status of a DaemonSet on a single-node cluster. */
    private static Object daemonSetStatus(long generation) {
        return new DaemonSetStatusBuilder()
                .withObservedGeneration(generation)
                .withDesiredNumberScheduled(1)
                .withCurrentNumberScheduled(1)
                .withUpdatedNumberScheduled(1)
                .withNumberReady(1)
                .withNumberAvailable(1)
                .withNumberMisscheduled(0)
                .build();
    }

    private static Object jobStatus(int completions) {
        return new JobStatusBuilder()
                .withStartTime(currentTimestamp())
                .withCompletionTime(currentTimestamp())
                .withSucceeded(completions)
                .addNewCondition()
                .withType("SuccessCriteriaMet")
                .withStatus("True")
                .endCondition()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .withLastTransitionTime(currentTimestamp())
                .endCondition()
                .build();
    }

    private static Object podStatus(Pod pod) {
        List<PodCondition> conditions = Stream.of("PodScheduled", "Initialized", "ContainersReady", "Ready")
                .map(type -> new PodConditionBuilder()
                        .withType(type)
                        .withStatus("True")
                        .withLastTransitionTime(currentTimestamp())
                        .build())
                .toList();
        List<ContainerStatus> containers = pod.getSpec().getContainers().stream()
                .map(container -> new ContainerStatusBuilder()
                        .withName(container.getName())
                        .withImage(container.getImage())
                        .withImageID("")
                        .withReady(true)
                        .withStarted(true)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning(currentTimestamp())
                        .endState()
                        .build())
                .toList();
        return new PodStatusBuilder()
                .withPhase("Running")
                .withStartTime(currentTimestamp())
                .withConditions(conditions)
                .withContainerStatuses(containers)
                .build();
    }

    private static int defaultToOne(@Nullable Integer count) {
        return count == null ? 1 : count;
    }

    private static String currentTimestamp() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
