package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.event.EventRecorder.Type;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
public final class EndpointSlices implements Controller {

    static final String SERVICE = "kubernetes.io/service-name";
    static final String MANAGER = "endpointslice.kubernetes.io/managed-by";
    static final String OWN = "endpointslice-controller.k8s.io";

    private static final String INDEX = "service";
    private static final String NAME = "endpointslice-controller";
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Reconcile start(Cluster cluster) {
        ServicePods pods = new ServicePods(cluster);
        Watched<EndpointSlice> slices = cluster.indexed(EndpointSlice.class, INDEX, EndpointSlices::places);
        cluster.watch(
                EndpointSlice.class,
                slice -> places(slice).stream().findFirst().map(Key::parse).orElse(null));
        Watched<Node> nodes = cluster.watch(Node.class, node -> null);
        nodes.onChange(change -> {
            if (!supply(change.before()).equals(supply(change.after()))) {
                pods.services().filter(Hints::areShared).forEach(service -> cluster.wake(Key.of(service)));
            }
        });
        Writer writer = new Writer(cluster.api());
        return Writer.retrying(key -> {
            Service service = pods.service(key).orElse(null);
            if (service == null
                    || service.getMetadata().getDeletionTimestamp() != null
                    || !ServicePods.isOurs(service)) {
                return Next.change();
            }
            List<Backend> backends = new ArrayList<>(pods.of(service));
            Optional<Backend> lost =
                    backends.stream().filter(backend -> isLost(backend, nodes)).findFirst();
            backends.removeIf(backend -> isLost(backend, nodes));
            List<EndpointSlice> present = slices.find(INDEX, key.toString());
            SlicePlan plan = SlicePlan.of(service, backends, present, nodes);
            SliceChanges.apply(writer, present, plan.slices());
            plan.news()
                    .forEach(
                            news -> cluster.events().record(service, NAME, news.type(), news.reason(), news.message()));
            if (lost.isEmpty()) {
                return Next.change();
            }
            String message = skipping(service, lost.get());
            cluster.events().record(service, NAME, Type.Warning, "FailedToUpdateEndpointSlices", message);
            return Next.after(PAUSE);
        });
    }

    private static Optional<ZoneShares.Supply> supply(@Nullable Node node) {
        return Optional.ofNullable(node).flatMap(ZoneShares.Supply::of);
    }

    /** Returns whether the pod's node does not exist and the Service does not publish not-ready addresses. */
    private static boolean isLost(Backend backend, Watched<Node> nodes) {
        return !backend.published()
                && nodes.get(new Key(null, backend.pod().getSpec().getNodeName()))
                        .isEmpty();
    }

    private static List<String> places(EndpointSlice slice) {
        Map<String, String> labels =
                Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.of());
        String service = labels.get(SERVICE);
        return service == null || !OWN.equals(labels.get(MANAGER))
                ? List.of()
                : List.of(new Key(slice.getMetadata().getNamespace(), service).toString());
    }

    /** Returns kube-controller-manager's message for a skipped pod. */
    private static String skipping(Service service, Backend backend) {
        String namespace = service.getMetadata().getNamespace();
        String name = service.getMetadata().getName();
        return "Error updating Endpoint Slices for Service %s/%s: skipping Pod %s for Service %s/%s: Node %s Not Found"
                .formatted(
                        namespace,
                        name,
                        backend.pod().getMetadata().getName(),
                        namespace,
                        name,
                        backend.pod().getSpec().getNodeName());
    }
}
