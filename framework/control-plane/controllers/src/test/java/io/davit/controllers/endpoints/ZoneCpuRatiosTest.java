package io.davit.controllers.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneCpuRatiosTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    /** @param text such as {@code a 4 True} */
    private static Node parseNode(String text) {
        String[] parts = text.split(" ");
        return YAML.unmarshal("""
                apiVersion: v1
                kind: Node
                metadata: {name: n, labels: {topology.kubernetes.io/zone: "%s"}}
                status: {allocatable: {cpu: "%s"}, conditions: [{type: Ready, status: "%s"}]}
                """.formatted((Object[]) parts), Node.class);
    }

    private static List<String> toZoneNames(String text) {
        return text.chars().mapToObj(Character::toString).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "a 4 True, b 4 True, '{a=0.5, b=0.5}'",
        "a 3 True, b 1 True, '{a=0.75, b=0.25}'",
        "a 4 True, a 4 True, '{}'",
        "a 4 True, b 4 False, '{}'",
        "a 4 True, b 0 True, '{}'",
        "a 4 True, '\"\" 4 True', '{}'",
    })
    void weightsZonesByTheCpuOfReadyNodes(String one, String other, String shares) {
        Stream<Node> nodes = Stream.of(one, other).map(text -> parseNode(text.replace("\"\"", "")));

        assertThat(ZoneCpuRatios.of(nodes.toList()).ratiosByZone()).hasToString(shares);
    }

    @ParameterizedTest
    @CsvSource({"0.5, aabb, aabb", "0.5, aaaa, bbaa", "0.75, aabb, aaab", "0.5, ab, ab"})
    void minimizesCrossZoneHints(double ofA, String endpointZones, String allotted) throws Exception {
        ZoneCpuRatios shares = new ZoneCpuRatios(Map.of("a", ofA, "b", 1 - ofA));

        assertThat(shares.allocate(toZoneNames(endpointZones))).isEqualTo(toZoneNames(allotted));
    }

    @Test
    void reportsReasonWhenHintsAreDisabled() {
        ZoneCpuRatios shares = new ZoneCpuRatios(Map.of("a", 0.5, "b", 0.5));

        assertThatThrownBy(() -> shares.allocate(List.of("a")))
                .hasMessage("Insufficient number of endpoints (1 endpoints, 2 zones)");
        assertThatThrownBy(() -> shares.allocate(List.of("a", "a", "", "b")))
                .hasMessage("One or more endpoints do not have a zone specified");
        assertThatThrownBy(() -> new ZoneCpuRatios(Map.of("a", 0.9, "b", 0.1)).allocate(List.of("a", "b")))
                .hasMessage(
                        "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (2 endpoints, 2 zones)");
        assertThatThrownBy(() -> new ZoneCpuRatios(Map.of()).allocate(List.of("a", "b")))
                .hasMessageStartingWith("Insufficient Node information");
    }
}
