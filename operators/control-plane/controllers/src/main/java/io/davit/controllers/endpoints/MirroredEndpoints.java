package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.Writer;
import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Mirrors manually managed Endpoints to EndpointSlices, for Services without a selector.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#endpointslice-mirroring">EndpointSlice
 *     mirroring</a>
 */
public final class MirroredEndpoints implements Controller {

    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";
    private static final String INDEX = "mirrored";
    private static final String SOURCE = "endpoint-slice-mirroring-controller";

    @Override
    public String name() {
        return "endpointslice-mirroring-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        Watched<Endpoints> all = cluster.watch(Endpoints.class, Key::of);
        Watched<Service> services = cluster.watch(Service.class, Key::of);
        Watched<EndpointSlice> slices = cluster.indexed(EndpointSlice.class, INDEX, MirroredEndpoints::origin);
        cluster.watch(
                EndpointSlice.class,
                slice -> origin(slice).stream().findFirst().map(Key::parse).orElse(null));
        Writer writer = new Writer(cluster.api());
        return Writer.retrying(key -> {
            List<EndpointSlice> present = slices.find(INDEX, key.toString());
            Optional<Endpoints> endpoints = all.get(key)
                    .filter(each -> isCopied(each)
                            && services.get(key)
                                    .filter(MirroredEndpoints::selectsNothing)
                                    .isPresent());
            if (endpoints.isEmpty()) {
                present.forEach(writer::delete);
                return Next.change();
            }
            Mirror mirror = Mirror.of(endpoints.get());
            SliceChanges.apply(writer, present, mirror.slices());
            mirror.warnings()
                    .forEach((reason, message) -> cluster.events()
                            .record(endpoints.get(), SOURCE, EventRecorder.Type.Warning, reason, message));
            return Next.change();
        });
    }

    /** Returns the Endpoints that a slice mirrors. */
    private static List<String> origin(EndpointSlice slice) {
        Map<String, String> labels =
                Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.of());
        String name = labels.get(Mirror.SERVICE);
        return name == null || !Mirror.OWN.equals(labels.get(Mirror.MANAGER))
                ? List.of()
                : List.of(new Key(slice.getMetadata().getNamespace(), name).toString());
    }

    private static boolean isCopied(Endpoints endpoints) {
        Map<String, String> labels =
                Objects.requireNonNullElse(endpoints.getMetadata().getLabels(), Map.of());
        Map<String, String> annotations =
                Objects.requireNonNullElse(endpoints.getMetadata().getAnnotations(), Map.of());
        return endpoints.getMetadata().getDeletionTimestamp() == null
                && !"true".equals(labels.get(SKIP))
                && !annotations.containsKey(LEADER);
    }

    private static boolean selectsNothing(Service service) {
        return service.getMetadata().getDeletionTimestamp() == null
                && (service.getSpec().getSelector() == null
                        || service.getSpec().getSelector().isEmpty());
    }
}
