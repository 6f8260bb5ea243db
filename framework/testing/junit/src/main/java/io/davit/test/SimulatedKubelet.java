package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Set;

/**
 * Reports the pods of one workload as ready, or those of a Job as succeeded, until it is closed.
 *
 * <p>It is for clusters with controllers but no nodes, where the controller would overwrite a simulated status on the
 * workload itself.
 */
final class SimulatedKubelet implements ResourceEventHandler<Pod>, AutoCloseable {

    private final GenericResourceClient genericClient;
    private final boolean runsToCompletion;
    private final SharedIndexInformer<Pod> podInformer;
    private volatile boolean closed;

    private SimulatedKubelet(GenericResourceClient genericClient, GenericKubernetesResource workload) {
        this.genericClient = genericClient;
        this.runsToCompletion = workload.getKind().equals("Job");
        this.podInformer = genericClient
                .client()
                .pods()
                .inNamespace(workload.getMetadata().getNamespace())
                .withLabelSelector(genericClient
                        .serialization()
                        .convertValue(workload.get("spec", "selector"), LabelSelector.class))
                .runnableInformer(0);
    }

    static SimulatedKubelet start(GenericResourceClient objects, GenericKubernetesResource workload) {
        SimulatedKubelet kubelet = new SimulatedKubelet(objects, workload);
        kubelet.podInformer.addEventHandler(kubelet).run();
        return kubelet;
    }

    @Override
    public void onAdd(Pod pod) {
        Set<String> unfinished = runsToCompletion ? Set.of("Pending", "Running") : Set.of("Pending");
        if (!unfinished.contains(pod.getStatus().getPhase())) {
            return;
        }
        Object status = runsToCompletion ? Map.of("phase", "Succeeded") : SimulatedStatus.statusFor(pod);
        try {
            genericClient
                    .resource(ObjectRef.of(pod))
                    .subresource("status")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            genericClient.serialization().asJson(Map.of("status", status)));
        } catch (KubernetesClientException e) {
            // Closing interrupts a request whose response is still in flight.
            if (!closed && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    @Override
    public void onUpdate(Pod before, Pod pod) {
        onAdd(pod);
    }

    @Override
    public void onDelete(Pod pod, boolean finalStateUnknown) {
        // The controller creates a replacement if one is needed.
    }

    @Override
    public void close() {
        closed = true;
        podInformer.close();
    }
}
