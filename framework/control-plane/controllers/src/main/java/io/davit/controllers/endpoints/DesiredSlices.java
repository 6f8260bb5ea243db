package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.ControllerRefs;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The desired EndpointSlices of a Service.
 *
 * @param events the Events to record for the Service
 */
record DesiredSlices(List<EndpointSlice> slices, List<TopologyHints.HintEvent> events) {

    private static final int MAX_ENDPOINTS_PER_SLICE = 100;
    private static final String HEADLESS_LABEL = "service.kubernetes.io/headless";

    static DesiredSlices of(
            Service service, List<PodEndpoint> backends, List<EndpointSlice> existing, Cache<Node> nodes) {
        List<EndpointSlice> slices = new ArrayList<>();
        List<TopologyHints.HintEvent> events = new ArrayList<>();
        for (String family : ipFamilies(service)) {
            Map<List<PodEndpoint.Port>, List<Endpoint>> groups = new LinkedHashMap<>();
            for (PodEndpoint podEndpoint : backends) {
                podEndpoint
                        .findAddress(family.equals("IPv6"))
                        .ifPresent(address -> groups.computeIfAbsent(podEndpoint.ports(), any -> new ArrayList<>())
                                .add(toEndpoint(service, podEndpoint, address, nodes)));
            }
            List<Endpoint> all = groups.values().stream().flatMap(List::stream).toList();
            TopologyHints.addHints(
                            service, family, all, () -> ZoneCpuRatios.of(nodes.all()), hasHints(existing, family))
                    .ifPresent(events::add);
            if (groups.isEmpty()) {
                slices.add(buildSlice(service, family, List.of(), List.of()));
            }
            groups.forEach((ports, endpoints) -> {
                for (int i = 0; i < endpoints.size(); i += MAX_ENDPOINTS_PER_SLICE) {
                    List<Endpoint> part = endpoints.subList(i, Math.min(endpoints.size(), i + MAX_ENDPOINTS_PER_SLICE));
                    slices.add(buildSlice(service, family, ports, part));
                }
            });
        }
        return new DesiredSlices(slices, events);
    }

    private static boolean hasHints(List<EndpointSlice> slices, String family) {
        return slices.stream()
                .filter(slice -> slice.getAddressType().equals(family))
                .flatMap(slice -> slice.getEndpoints().stream())
                .anyMatch(endpoint -> endpoint.getHints() != null);
    }

    private static List<String> ipFamilies(Service service) {
        List<String> families = service.getSpec().getIpFamilies();
        return families == null || families.isEmpty() ? List.of("IPv4") : families;
    }

    private static Endpoint toEndpoint(Service service, PodEndpoint podEndpoint, String address, Cache<Node> nodes) {
        String node = podEndpoint.pod().getSpec().getNodeName();
        return new EndpointBuilder()
                .withAddresses(address)
                .withNewConditions()
                .withReady(podEndpoint.isReady())
                .withServing(podEndpoint.serving())
                .withTerminating(podEndpoint.terminating())
                .endConditions()
                .withHostname(podEndpoint.hostname(service))
                .withTargetRef(podEndpoint.targetRef())
                .withNodeName(node)
                .withZone(zoneOf(nodes, node))
                .build();
    }

    private static @Nullable String zoneOf(Cache<Node> nodes, @Nullable String node) {
        return node == null
                ? null
                : nodes.get(new Key(null, node))
                        .map(found -> found.getMetadata().getLabels())
                        .map(labels -> labels.get(ZoneCpuRatios.ZONE_LABEL))
                        .orElse(null);
    }

    private static EndpointSlice buildSlice(
            Service service, String family, List<PodEndpoint.Port> ports, List<Endpoint> endpoints) {
        Map<String, String> labels =
                new TreeMap<>(Objects.requireNonNullElse(service.getMetadata().getLabels(), Map.of()));
        labels.put(
                EndpointSliceController.SERVICE_NAME_LABEL,
                service.getMetadata().getName());
        labels.put(EndpointSliceController.MANAGED_BY_LABEL, EndpointSliceController.MANAGED_BY_VALUE);
        if (ServicePods.isHeadless(service)) {
            labels.put(HEADLESS_LABEL, "");
        }
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(service.getMetadata().getNamespace())
                .withGenerateName(service.getMetadata().getName() + "-")
                .withLabels(labels)
                .withOwnerReferences(ControllerRefs.newControllerRef(service))
                .endMetadata()
                .withAddressType(family)
                .withPorts(ports.stream().map(DesiredSlices::toEndpointPort).toList())
                .withEndpoints(endpoints)
                .build();
    }

    private static EndpointPort toEndpointPort(PodEndpoint.Port port) {
        return new EndpointPortBuilder()
                .withName(port.name())
                .withProtocol(port.protocol())
                .withPort(port.number())
                .withAppProtocol(port.appProtocol())
                .build();
    }
}
