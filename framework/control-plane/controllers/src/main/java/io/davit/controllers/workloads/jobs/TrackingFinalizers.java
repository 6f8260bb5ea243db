package io.davit.controllers.workloads.jobs;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Removes the tracking finalizer from pods. A removal is recorded before the watch reports it, so that no pod is
 * counted twice.
 */
final class TrackingFinalizers {

    private final ControllerClient controllerClient;
    private final Cache<Pod> pods;

    /**
     * Released pods, by UID, that no longer exist but are still in the informer's cache. Removing the last finalizer deletes a terminating pod, and the response
     * then has no new {@code resourceVersion} by which the cache would prefer it to the pod with the finalizer.
     */
    private final Map<String, Pod> deletedPods = new ConcurrentHashMap<>();

    TrackingFinalizers(Cluster cluster, Cache<Pod> pods) {
        this.controllerClient = new ControllerClient(cluster.api());
        this.pods = pods;
    }

    /** Returns whether the pod still has the tracking finalizer. */
    boolean hasFinalizer(Pod pod) {
        return JobPods.hasTrackingFinalizer(pod)
                && !deletedPods.containsKey(pod.getMetadata().getUid())
                && getCachedPod(pod).filter(JobPods::hasTrackingFinalizer).isPresent();
    }

    private Optional<Pod> getCachedPod(Pod pod) {
        return pods.get(Key.of(pod))
                .filter(now ->
                        now.getMetadata().getUid().equals(pod.getMetadata().getUid()));
    }

    void removeFinalizer(Pod pod) {
        if (!hasFinalizer(pod)) {
            return;
        }
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.put("resourceVersion", pod.getMetadata().getResourceVersion());
        ArrayNode left = metadata.putArray("finalizers");
        pod.getMetadata().getFinalizers().stream()
                .filter(each -> !each.equals(JobPods.TRACKING_FINALIZER))
                .forEach(left::add);
        try {
            Pod released = controllerClient.patchMetadata(pod, metadata);
            pods.wrote(released);
            if (released.getMetadata()
                    .getResourceVersion()
                    .equals(pod.getMetadata().getResourceVersion())) {
                markDeleted(pod);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
            markDeleted(pod);
        }
    }

    private void markDeleted(Pod pod) {
        deletedPods.values().removeIf(each -> getCachedPod(each).isEmpty());
        deletedPods.put(pod.getMetadata().getUid(), pod);
    }
}
