package io.davit.controllers.workloads;

import io.davit.operator.Events;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates and deletes the pods of one kind of owner, and records Events for that. */
public final class PodControl<O extends HasMetadata> {

    private static final int MAX_BATCH_SIZE = 32;

    private final Cluster cluster;
    private final ControllerClient controllerClient;
    private final String eventSource;
    private final ControlledObjects<O, Pod> pods;

    /**
     * @param eventSource the controller's name in Events
     */
    public PodControl(Cluster cluster, String eventSource, ControlledObjects<O, Pod> pods) {
        this.cluster = cluster;
        this.controllerClient = new ControllerClient(cluster.api());
        this.eventSource = eventSource;
        this.pods = pods;
    }

    /** Builds a pod from the template, with a {@code generateName}. */
    public static Pod podFromTemplate(HasMetadata owner, PodTemplateSpec template) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withGenerateName(owner.getMetadata().getName() + "-")
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(template.getMetadata().getAnnotations())
                .withFinalizers(template.getMetadata().getFinalizers())
                .withOwnerReferences(ControllerRefs.newControllerRef(owner))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    /**
     * Creates pods in slow-start batches of 1, 2, 4 and so on, so that a rejection occurs only once rather than for
     * every pod.
     */
    public void create(O owner, List<Pod> desired) {
        int size = 1;
        for (int done = 0; done < desired.size(); ) {
            List<Pod> batch = desired.subList(done, Math.min(desired.size(), done + size));
            runInParallel(batch, pod -> create(owner, pod));
            done += batch.size();
            size = Math.min(MAX_BATCH_SIZE, size * 2);
        }
    }

    private void create(O owner, Pod desired) {
        try {
            Pod pod = pods.cacheAndRequeueOwner(owner, controllerClient.create(desired));
            recordEvent(
                    owner,
                    Events.Type.NORMAL,
                    "SuccessfulCreate",
                    "Created pod: " + pod.getMetadata().getName());
        } catch (KubernetesClientException e) {
            if (!ControllerClient.isNamespaceTerminating(e)) {
                recordEvent(owner, Events.Type.WARNING, "FailedCreate", "Error creating: " + e.getMessage());
            }
            throw e;
        }
    }

    public void delete(O owner, List<Pod> unwanted) {
        runInParallel(unwanted, pod -> delete(owner, pod));
    }

    private void delete(O owner, Pod pod) {
        try {
            if (pods.delete(owner, pod)) {
                recordEvent(
                        owner,
                        Events.Type.NORMAL,
                        "SuccessfulDelete",
                        "Deleted pod: " + pod.getMetadata().getName());
            }
        } catch (KubernetesClientException e) {
            recordEvent(owner, Events.Type.WARNING, "FailedDelete", "Error deleting: " + e.getMessage());
            throw e;
        }
    }

    private void recordEvent(O owner, Events.Type type, String reason, String message) {
        cluster.events().from(eventSource).record(owner, type, reason, message);
    }

    /** Applies the action to all pods concurrently, waits for all of them, and throws the first failure. */
    private static void runInParallel(List<Pod> pods, Consumer<Pod> action) {
        if (pods.size() <= 1) {
            pods.forEach(action);
            return;
        }
        AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            pods.forEach(pod -> threads.execute(() -> {
                try {
                    action.accept(pod);
                } catch (RuntimeException e) {
                    failure.compareAndSet(null, e);
                }
            }));
        }
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
