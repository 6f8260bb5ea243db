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

    private static final String SKIP_MIRROR_LABEL = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER_ANNOTATION = "control-plane.alpha.kubernetes.io/leader";
    private static final String ENDPOINTS_INDEX = "mirrored";
    private static final String EVENT_SOURCE = "endpoint-slice-mirroring-controller";

    @Override
    public String name() {
        return "endpointslice-mirroring-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Endpoints> endpointsCache = cluster.watch(Endpoints.class);
        Cache<Service> services = cluster.watch(Service.class);
        Cache<EndpointSlice> slices =
                cluster.indexed(EndpointSlice.class, ENDPOINTS_INDEX, EndpointSliceMirroringController::endpointsKeys);
        cluster.watch(
                EndpointSlice.class,
                slice -> endpointsKeys(slice).stream()
                        .findFirst()
                        .map(Key::parse)
                        .orElse(null));
        ControllerClient controllerClient = new ControllerClient(cluster.api());
        return ControllerClient.requeueOnConflict(key -> {
            List<EndpointSlice> existing = slices.find(ENDPOINTS_INDEX, key.toString());
            Optional<Endpoints> endpoints = endpointsCache
                    .get(key)
                    .filter(each -> shouldMirrorEndpoints(each)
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
                            cluster.events().from(EVENT_SOURCE).warning(endpoints.get(), reason, message));
            return Result.done();
        });
    }

    /** Returns the Endpoints that a slice mirrors. */
    private static List<String> endpointsKeys(EndpointSlice slice) {
        Map<String, String> labels =
                Objects.requireNonNullElse(slice.getMetadata().getLabels(), Map.of());
        String name = labels.get(MirroredSlices.SERVICE_NAME_LABEL);
        return name == null || !MirroredSlices.CONTROLLER_NAME.equals(labels.get(MirroredSlices.MANAGED_BY_LABEL))
                ? List.of()
                : List.of(new Key(slice.getMetadata().getNamespace(), name).toString());
    }

    private static boolean shouldMirrorEndpoints(Endpoints endpoints) {
        Map<String, String> labels =
                Objects.requireNonNullElse(endpoints.getMetadata().getLabels(), Map.of());
        Map<String, String> annotations =
                Objects.requireNonNullElse(endpoints.getMetadata().getAnnotations(), Map.of());
        return endpoints.getMetadata().getDeletionTimestamp() == null
                && !"true".equals(labels.get(SKIP_MIRROR_LABEL))
                && !annotations.containsKey(LEADER_ANNOTATION);
    }

    private static boolean shouldMirror(Service service) {
        return service.getMetadata().getDeletionTimestamp() == null
                && (service.getSpec().getSelector() == null
                        || service.getSpec().getSelector().isEmpty());
    }
}
