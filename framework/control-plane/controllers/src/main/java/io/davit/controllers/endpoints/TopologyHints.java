package io.davit.controllers.endpoints;

import io.davit.operator.Events.Type;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointHintsBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the topology hints of endpoints, which proxies use to keep traffic local.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/service/#traffic-distribution">Traffic
 *     distribution</a>
 */
final class TopologyHints {

    /** The annotations that enable topology aware routing, including the deprecated one. */
    private static final List<String> MODE_ANNOTATIONS =
            List.of("service.kubernetes.io/topology-mode", "service.kubernetes.io/topology-aware-hints");

    private static final String HINTS_DISABLED_REASON = "TopologyAwareHintsDisabled";

    private TopologyHints() {}

    /** An Event to record for the Service. */
    record HintEvent(Type type, String reason, String message) {}

    /** Returns whether topology aware routing is enabled, which allocates the endpoints to zones. */
    static boolean isTopologyAware(Service service) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(service.getMetadata().getAnnotations(), Map.of());
        return MODE_ANNOTATIONS.stream()
                .filter(annotations::containsKey)
                .findFirst()
                .map(annotations::get)
                .filter("auto"::equalsIgnoreCase)
                .isPresent();
    }

    /**
     * Adds hints to the endpoints of one address family.
     *
     * @param hadHints whether the Service had topology aware hints before
     */
    static Optional<HintEvent> addHints(
            Service service, String family, List<Endpoint> endpoints, Supplier<ZoneCpuRatios> zones, boolean hadHints) {
        List<Endpoint> ready = endpoints.stream()
                .filter(each -> Boolean.TRUE.equals(each.getConditions().getReady()))
                .toList();
        if (!isTopologyAware(service)) {
            String desired = Objects.requireNonNullElse(service.getSpec().getTrafficDistribution(), "");
            ready.forEach(each -> each.setHints(trafficDistributionHints(each, desired)));
            return Optional.empty();
        }
        try {
            List<String> allotted = zones.get()
                    .allocate(ready.stream()
                            .map(each -> Objects.requireNonNullElse(each.getZone(), ""))
                            .toList());
            for (int i = 0; i < ready.size(); i++) {
                ready.get(i).setHints(buildHints(allotted.get(i), null));
            }
            return hadHints
                    ? Optional.empty()
                    : hintEvent(
                            Type.NORMAL, "TopologyAwareHintsEnabled", "Topology Aware Hints has been enabled", family);
        } catch (ZoneCpuRatios.HintsDisabledException e) {
            return hintEvent(Type.WARNING, HINTS_DISABLED_REASON, String.valueOf(e.getMessage()), family);
        }
    }

    private static Optional<HintEvent> hintEvent(Type type, String reason, String message, String family) {
        return Optional.of(new HintEvent(type, reason, message + ", addressType: " + family));
    }

    private static @Nullable EndpointHints trafficDistributionHints(Endpoint endpoint, String desired) {
        return switch (desired) {
            case "PreferClose", "PreferSameZone" -> buildHints(endpoint.getZone(), null);
            case "PreferSameNode" -> buildHints(endpoint.getZone(), endpoint.getNodeName());
            default -> null;
        };
    }

    private static @Nullable EndpointHints buildHints(@Nullable String zone, @Nullable String node) {
        if (zone == null && node == null) {
            return null;
        }
        EndpointHintsBuilder hints = new EndpointHintsBuilder();
        if (zone != null) {
            hints.addNewForZone(zone);
        }
        if (node != null) {
            hints.addNewForNode(node);
        }
        return hints.build();
    }
}
