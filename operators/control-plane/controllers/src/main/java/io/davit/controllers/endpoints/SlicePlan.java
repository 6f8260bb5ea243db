package io.davit.controllers.endpoints;

import io.davit.controllers.workloads.Owners;
import io.davit.operator.runtime.watch.Key;
import io.davit.operator.runtime.watch.Watched;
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
 * @param news the Events to record for the Service
 */
record SlicePlan(List<EndpointSlice> slices, List<Hints.News> news) {

    private static final int SIZE = 100;
    private static final String HEADLESS = "service.kubernetes.io/headless";

    static SlicePlan of(Service service, List<Backend> backends, List<EndpointSlice> present, Watched<Node> nodes) {
        List<EndpointSlice> slices = new ArrayList<>();
        List<Hints.News> news = new ArrayList<>();
        for (String family : families(service)) {
            Map<List<Backend.Port>, List<Endpoint>> groups = new LinkedHashMap<>();
            for (Backend backend : backends) {
                backend.address(family.equals("IPv6"))
                        .ifPresent(address -> groups.computeIfAbsent(backend.ports(), any -> new ArrayList<>())
                                .add(endpoint(service, backend, address, nodes)));
            }
            List<Endpoint> all = groups.values().stream().flatMap(List::stream).toList();
            Hints.add(service, family, all, () -> ZoneShares.of(nodes.all()), areShared(present, family))
                    .ifPresent(news::add);
            if (groups.isEmpty()) {
                slices.add(slice(service, family, List.of(), List.of()));
            }
            groups.forEach((ports, endpoints) -> {
                for (int i = 0; i < endpoints.size(); i += SIZE) {
                    List<Endpoint> part = endpoints.subList(i, Math.min(endpoints.size(), i + SIZE));
                    slices.add(slice(service, family, ports, part));
                }
            });
        }
        return new SlicePlan(slices, news);
    }

    private static boolean areShared(List<EndpointSlice> slices, String family) {
        return slices.stream()
                .filter(slice -> slice.getAddressType().equals(family))
                .flatMap(slice -> slice.getEndpoints().stream())
                .anyMatch(endpoint -> endpoint.getHints() != null);
    }

    private static List<String> families(Service service) {
        List<String> families = service.getSpec().getIpFamilies();
        return families == null || families.isEmpty() ? List.of("IPv4") : families;
    }

    private static Endpoint endpoint(Service service, Backend backend, String address, Watched<Node> nodes) {
        String node = backend.pod().getSpec().getNodeName();
        return new EndpointBuilder()
                .withAddresses(address)
                .withNewConditions()
                .withReady(backend.ready())
                .withServing(backend.serving())
                .withTerminating(backend.terminating())
                .endConditions()
                .withHostname(backend.hostname(service))
                .withTargetRef(backend.reference())
                .withNodeName(node)
                .withZone(zone(nodes, node))
                .build();
    }

    private static @Nullable String zone(Watched<Node> nodes, @Nullable String node) {
        return node == null
                ? null
                : nodes.get(new Key(null, node))
                        .map(found -> found.getMetadata().getLabels())
                        .map(labels -> labels.get(ZoneShares.ZONE))
                        .orElse(null);
    }

    private static EndpointSlice slice(
            Service service, String family, List<Backend.Port> ports, List<Endpoint> endpoints) {
        Map<String, String> labels =
                new TreeMap<>(Objects.requireNonNullElse(service.getMetadata().getLabels(), Map.of()));
        labels.put(EndpointSlices.SERVICE, service.getMetadata().getName());
        labels.put(EndpointSlices.MANAGER, EndpointSlices.OWN);
        if (ServicePods.isHeadless(service)) {
            labels.put(HEADLESS, "");
        }
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(service.getMetadata().getNamespace())
                .withGenerateName(service.getMetadata().getName() + "-")
                .withLabels(labels)
                .withOwnerReferences(Owners.reference(service))
                .endMetadata()
                .withAddressType(family)
                .withPorts(ports.stream().map(SlicePlan::port).toList())
                .withEndpoints(endpoints)
                .build();
    }

    private static EndpointPort port(Backend.Port port) {
        return new EndpointPortBuilder()
                .withName(port.name())
                .withProtocol(port.protocol())
                .withPort(port.number())
                .withAppProtocol(port.appProtocol())
                .build();
    }
}
