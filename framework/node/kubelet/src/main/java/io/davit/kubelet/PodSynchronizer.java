package io.davit.kubelet;

import io.davit.kubelet.admission.Rejection;
import io.davit.kubelet.configuration.ConfigSources;
import io.davit.kubelet.configuration.PodReferenceChecker;
import io.davit.kubelet.eviction.TerminationReason;
import io.davit.model.name.Simulation;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller.Result;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The kubelet's sync logic for the pods that are bound to a node of this process. */
public final class PodSynchronizer {

    private static final String APPLICATION_JSON = "application/json";
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final String COMPONENT_NAME = "kubelet";

    private final Cluster cluster;
    private final Function<String, NodeClients.NodeClient> clientProvider;
    private final ContainerRuntime runtime;
    private final BiFunction<ClusterClient, Pod, List<String>> pvcCheck;

    /** @param pvcCheck returns a message for each PVC that a pod may not mount */
    PodSynchronizer(
            Cluster cluster,
            Function<String, NodeClients.NodeClient> clientProvider,
            ContainerRuntime runtime,
            BiFunction<ClusterClient, Pod, List<String>> pvcCheck) {
        this.cluster = cluster;
        this.clientProvider = clientProvider;
        this.runtime = runtime;
        this.pvcCheck = pvcCheck;
    }

    /**
     * Creates the agent of one node, for a client that is authenticated as that node and a runtime that assigns pod
     * IPs and checks the PVCs that it mounts.
     */
    public static PodSynchronizer forSingleNode(Cluster cluster, ContainerRuntime runtime) {
        NodeClients.NodeClient nodeClient = new NodeClients.NodeClient(cluster.api(), cluster.events());
        return new PodSynchronizer(cluster, nodeName -> nodeClient, runtime, (api, pod) -> List.of());
    }

    /**
     * Syncs a pod to its spec and reports its status.
     *
     * @param statusCustomizer adds to the status before it is reported
     */
    public Result sync(Pod pod, String nodeAddress, UnaryOperator<PodStatus> statusCustomizer) {
        PodLifecycle.SyncOutcome outcome = PodLifecycle.syncPod(
                pod, reportedAddresses(pod, nodeAddress), runtime, referenceCheckerFor(pod), cluster.now());
        return reportStatus(
                pod,
                new PodLifecycle.SyncOutcome(
                        statusCustomizer.apply(outcome.status()),
                        outcome.events(),
                        outcome.nextSyncTime(),
                        outcome.finished()));
    }

    /** Continues to terminate a pod, and marks it as failed once its containers have stopped. */
    public Result terminate(Pod pod, String nodeAddress, TerminationReason reason, Instant deadline) {
        return reportStatus(
                pod,
                PodLifecycle.terminatePod(
                        pod,
                        reportedAddresses(pod, nodeAddress),
                        runtime,
                        referenceCheckerFor(pod),
                        cluster.now(),
                        reason,
                        deadline));
    }

    /** Records an Event for a pod. */
    public void recordEvent(Pod pod, Events.Type type, String reason, String message) {
        clientFor(pod).events().from(COMPONENT_NAME).record(pod, type, reason, message);
    }

    private static PodLifecycle.PodAddresses reportedAddresses(Pod pod, String nodeAddress) {
        String podIp = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
        return new PodLifecycle.PodAddresses(nodeAddress, podIp == null ? "" : podIp);
    }

    Result sync(Pod pod, PodLifecycle.PodAddresses addresses) {
        return reportStatus(
                pod, PodLifecycle.syncPod(pod, addresses, runtime, referenceCheckerFor(pod), cluster.now()));
    }

    /** Kills a simulated pod and marks it as failed. */
    void terminate(Pod pod, PodLifecycle.PodAddresses addresses, TerminationReason reason) {
        Instant now = cluster.now();
        recordEvent(pod, Events.Type.WARNING, reason.reason(), reason.message());
        reportStatus(
                pod, PodLifecycle.terminatePod(pod, addresses, runtime, referenceCheckerFor(pod), now, reason, now));
    }

    private PodReferenceChecker referenceCheckerFor(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        return new PodReferenceChecker(
                namespace,
                ConfigSources.of(apiFor(pod), namespace),
                Simulation.isSimulated(runtime.version()),
                each -> pvcCheck.apply(apiFor(each), each));
    }

    /** Marks a pod that was not admitted as failed. */
    public Result reject(Pod pod, Rejection rejection) {
        PodStatus status = new PodStatusBuilder(pod.getStatus())
                .withPhase("Failed")
                .withReason(rejection.reason())
                .withMessage("Pod was rejected: " + rejection.message())
                .withStartTime(ContainerLifecycle.formatTime(cluster.now()))
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .build();
        PodEvent podEvent = PodEvent.warning(rejection.reason(), rejection.message());
        reportStatus(pod, new PodLifecycle.SyncOutcome(status, List.of(podEvent), Optional.empty(), false));
        return Result.done();
    }

    private Result reportStatus(Pod pod, PodLifecycle.SyncOutcome outcome) {
        try {
            boolean changed = !outcome.status().equals(pod.getStatus());
            if (changed) {
                apiFor(pod)
                        .send(
                                "PATCH",
                                podPath(pod) + "/status?fieldManager=" + COMPONENT_NAME,
                                MERGE_PATCH_MEDIA_TYPE,
                                buildStatusPatch(pod, outcome.status()));
            }
            outcome.events().forEach(each -> recordEvent(pod, each.type(), each.reason(), each.message()));
            if (outcome.finished() && !changed) { // otherwise the status update requeues the pod
                deleteImmediately(pod);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e; // otherwise the pod was modified or deleted, which requeues it
            }
        }
        return outcome.nextSyncTime()
                .map(time -> Result.requeueAfter(Duration.between(cluster.now(), time)))
                .orElse(Result.done());
    }

    /**
     * Returns a patch with the full status, for the observed version of the pod. It never needs to remove a field,
     * because a status never loses one.
     */
    private static Map<String, Object> buildStatusPatch(Pod pod, PodStatus status) {
        ObjectMeta meta = pod.getMetadata();
        return Map.of(
                "metadata",
                Map.of("uid", meta.getUid(), "resourceVersion", meta.getResourceVersion()),
                "status",
                status);
    }

    /** Deletes a pod whose containers have all stopped. It disappears unless it has finalizers. */
    private void deleteImmediately(Pod pod) {
        ObjectMeta meta = pod.getMetadata();
        boolean requested = meta.getDeletionGracePeriodSeconds() != null && meta.getDeletionGracePeriodSeconds() == 0;
        if (requested) {
            return;
        }
        DeleteOptions options = new DeleteOptions();
        options.setGracePeriodSeconds(0L);
        options.setPreconditions(new Preconditions(null, meta.getUid()));
        apiFor(pod).send("DELETE", podPath(pod), APPLICATION_JSON, options);
    }

    private NodeClients.NodeClient clientFor(Pod pod) {
        return clientProvider.apply(pod.getSpec().getNodeName());
    }

    private ClusterClient apiFor(Pod pod) {
        return clientFor(pod).api();
    }

    private static String podPath(Pod pod) {
        return Kind.of(Pod.class)
                .path(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
    }
}
