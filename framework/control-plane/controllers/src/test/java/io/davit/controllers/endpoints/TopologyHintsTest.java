package io.davit.controllers.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.ForNode;
import io.fabric8.kubernetes.api.model.discovery.v1.ForZone;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyHintsTest {

    private static final ZoneCpuRatios EQUAL_ZONES = new ZoneCpuRatios(Map.of("a", 0.5, "b", 0.5));

    private static Endpoint endpoint(String zone, boolean ready) {
        return new EndpointBuilder()
                .withZone(zone)
                .withNodeName("node-" + zone)
                .withNewConditions()
                .withReady(ready)
                .endConditions()
                .build();
    }

    private static Service service(String distribution, Map<String, String> annotations) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName("web")
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withTrafficDistribution(distribution)
                .endSpec()
                .build();
    }

    private static String formatHints(Endpoint endpoint) {
        return endpoint.getHints() == null
                ? "-"
                : Stream.concat(
                                endpoint.getHints().getForZones().stream().map(ForZone::getName),
                                endpoint.getHints().getForNodes().stream().map(ForNode::getName))
                        .collect(Collectors.joining("+"));
    }

    @ParameterizedTest
    @CsvSource({"PreferClose, a, -", "PreferSameZone, a, -", "PreferSameNode, a+node-a, -", ", -, -"})
    void trafficDistributionSetsHintsOnReadyEndpoints(String distribution, String ready, String other) {
        List<Endpoint> endpoints = List.of(endpoint("a", true), endpoint("b", false));

        assertThat(TopologyHints.addHints(service(distribution, Map.of()), "IPv4", endpoints, () -> EQUAL_ZONES, false))
                .isEmpty();

        assertThat(endpoints).extracting(TopologyHintsTest::formatHints).containsExactly(ready, other);
    }

    @Test
    void topologyModeOverridesTrafficDistribution() {
        Service service = service("PreferSameNode", Map.of("service.kubernetes.io/topology-mode", "Auto"));
        List<Endpoint> endpoints = List.of(endpoint("a", true), endpoint("a", true));

        assertThat(TopologyHints.addHints(service, "IPv4", endpoints, () -> EQUAL_ZONES, false))
                .get()
                .extracting(TopologyHints.HintEvent::message)
                .isEqualTo("Topology Aware Hints has been enabled, addressType: IPv4");
        assertThat(endpoints).extracting(TopologyHintsTest::formatHints).containsExactly("b", "a");
        assertThat(TopologyHints.addHints(service, "IPv4", endpoints, () -> EQUAL_ZONES, true))
                .as("said once")
                .isEmpty();
        assertThat(TopologyHints.addHints(service, "IPv6", List.of(endpoint("a", true)), () -> EQUAL_ZONES, true))
                .get()
                .extracting(TopologyHints.HintEvent::message)
                .isEqualTo("Insufficient number of endpoints (1 endpoints, 2 zones), addressType: IPv6");
    }
}
