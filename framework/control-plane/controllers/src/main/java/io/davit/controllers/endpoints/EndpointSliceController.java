package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the EndpointSlices of Services: up to 100 pods each, grouped by address family and ports.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/">EndpointSlices</a>
 */
public final class EndpointSliceController implements Controller {

    static final String SERVICE_NAME_LABEL = "kubernetes.io/service-name";
    static final String MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGED_BY_VALUE = "endpointslice-controller.k8s.io";

    private static final String SERVICE_INDEX = "service";
    private static final String NAME = "endpointslice-controller";
    private static final Duration SYNC_DELAY = Duration.ofSeconds(1);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconciler start(Cluster cluster) {
        ServicePods pods = new ServicePods(cluster);
        Cache<EndpointSlice> slices =
                cluster.indexed(EndpointSlice.class, SERVICE_INDEX, EndpointSliceController::serviceIndexKeys);
        cluster.watch(
                EndpointSlice.class,
                slice -> serviceIndexKeys(slice).stream()
                        .findFirst()
                        .map(Key::parse)
                        .orElse(null));
        Cache<Node> nodes = cluster.cache(Node.class);
        nodes.onChange(change -> {
            if (!nodeCapacity(change.before()).equals(nodeCapacity(change.after()))) {
                pods.services()
                        .filter(TopologyHints::isTopologyAware)
                        .forEach(service -> cluster.enqueue(Key.of(service)));
            }
        });
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            Service service = pods.findService(key).orElse(null);
            if (service == null
                    || service.getMetadata().getDeletionTimestamp() != null
                    || !ServicePods.isManaged(service)) {
                return Result.done();
            }
            List<PodEndpoint> backends = new ArrayList<>(pods.endpointsOf(service));
            Optional<PodEndpoint> onMissingNode = backends.stream()
                    .filter(podEndpoint -> isOnMissingNode(podEndpoint, nodes))
                    .findFirst();
            backends.removeIf(podEndpoint -> isOnMissingNode(podEndpoint, nodes));
            List<EndpointSlice> existing = slices.find(SERVICE_INDEX, key.toString());
            DesiredSlices plan = DesiredSlices.of(service, backends, existing, nodes);
            EndpointSliceReconciler.apply(controllerClient, existing, plan.slices());
            plan.events()
                    .forEach(hintEvent -> cluster.events()
                            .from(NAME)
                            .record(service, hintEvent.type(), hintEvent.reason(), hintEvent.message()));
            if (onMissingNode.isEmpty()) {
                return Result.done();
            }
            String message = skippedPodMessage(service, onMissingNode.get());
            cluster.events().from(NAME).warning(service, "FailedToUpdateEndpointSlices", message);
            return Result.requeueAfter(SYNC_DELAY);
        });
    }

    private static Optional<ZoneCpuRatios.NodeCapacity> nodeCapacity(@Nullable Node node) {
        return Optional.ofNullable(node).flatMap(ZoneCpuRatios.NodeCapacity::of);
    }

    /** Returns whether the pod's node does not exist and the Service does not publish not-ready addresses. */
    private static boolean isOnMissingNode(PodEndpoint podEndpoint, Cache<Node> nodes) {
        return !podEndpoint.publishNotReady()
                && nodes.get(new Key(null, podEndpoint.pod().getSpec().getNodeName()))
                        .isEmpty();
    }

    private static List<String> serviceIndexKeys(EndpointSlice slice) {
        Map<String, String> labels =
                Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.of());
        String service = labels.get(SERVICE_NAME_LABEL);
        return service == null || !MANAGED_BY_VALUE.equals(labels.get(MANAGED_BY_LABEL))
                ? List.of()
                : List.of(new Key(slice.getMetadata().getNamespace(), service).toString());
    }

    /** Returns kube-controller-manager's message for a skipped pod. */
    private static String skippedPodMessage(Service service, PodEndpoint podEndpoint) {
        String namespace = service.getMetadata().getNamespace();
        String name = service.getMetadata().getName();
        return "Error updating Endpoint Slices for Service %s/%s: skipping Pod %s for Service %s/%s: Node %s Not Found"
                .formatted(
                        namespace,
                        name,
                        podEndpoint.pod().getMetadata().getName(),
                        namespace,
                        name,
                        podEndpoint.pod().getSpec().getNodeName());
    }
}
