package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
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
public final class EndpointSliceMirroringController implements Controller {

    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";
    private static final String INDEX = "mirrored";
    private static final String SOURCE = "endpoint-slice-mirroring-controller";

    @Override
    public String name() {
        return "endpointslice-mirroring-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Endpoints> all = cluster.watch(Endpoints.class);
        Cache<Service> services = cluster.watch(Service.class);
        Cache<EndpointSlice> slices =
                cluster.indexed(EndpointSlice.class, INDEX, EndpointSliceMirroringController::origin);
        cluster.watch(
                EndpointSlice.class,
                slice -> origin(slice).stream().findFirst().map(Key::parse).orElse(null));
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            List<EndpointSlice> existing = slices.find(INDEX, key.toString());
            Optional<Endpoints> endpoints = all.get(key)
                    .filter(each -> isCopied(each)
                            && services.get(key)
                                    .filter(EndpointSliceMirroringController::shouldMirror)
                                    .isPresent());
            if (endpoints.isEmpty()) {
                existing.forEach(controllerClient::delete);
                return Result.done();
            }
            MirroredSlices mirror = MirroredSlices.of(endpoints.get());
            EndpointSliceReconciler.apply(controllerClient, existing, mirror.slices());
            mirror.warnings()
                    .forEach((reason, message) ->
                            cluster.events().from(SOURCE).warning(endpoints.get(), reason, message));
            return Result.done();
        });
    }

    /** Returns the Endpoints that a slice mirrors. */
    private static List<String> origin(EndpointSlice slice) {
        Map<String, String> labels =
                Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.of());
        String name = labels.get(MirroredSlices.SERVICE);
        return name == null || !MirroredSlices.CONTROLLER_NAME.equals(labels.get(MirroredSlices.MANAGER))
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

    private static boolean shouldMirror(Service service) {
        return service.getMetadata().getDeletionTimestamp() == null
                && (service.getSpec().getSelector() == null
                        || service.getSpec().getSelector().isEmpty());
    }
}
