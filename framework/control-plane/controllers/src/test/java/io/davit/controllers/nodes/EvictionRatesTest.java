package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvictionRatesTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static Node node(String zone, String ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .addToLabels("topology.kubernetes.io/zone", zone)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
    }

    @ParameterizedTest(name = "{0} nodes are ready, {1} are not: {2} a second")
    @CsvSource({
        "9, 1, 0.1", // a node fails
        "1, 2, 0.1", // two may always fail
        "3, 3, 0.1", // half of a zone is not enough
        "2, 3, 0", // most of a small zone
        "22, 28, 0", // the largest small zone
        "22, 29, 0.01", // most of a large zone
        "0, 1, 0.1", // all of a zone, while others are well
        "0, 60, 0.1"
    })
    void reducesEvictionRateInUnhealthyZone(int ready, int notReady, double rate) {
        assertThat(EvictionRates.DEFAULT.rateFor(new ZoneHealth.Zone(ready, notReady)))
                .isEqualTo(rate);
    }

    @Test
    void usesConfiguredThresholdsAndRates() {
        EvictionRates rates = new EvictionRates(2, 1, 0.3, 5);

        assertThat(rates.rateFor(new ZoneHealth.Zone(8, 2))).isEqualTo(2);
        assertThat(rates.rateFor(new ZoneHealth.Zone(7, 3))).isEqualTo(1);
        assertThat(rates.rateFor(new ZoneHealth.Zone(2, 3))).isZero();
    }

    @Test
    void detectsFullDisruptionIfNoZoneHasAReadyNode() {
        ZoneHealth zoneHealth = ZoneHealth.of(List.of(node("a", "Unknown"), node("b", "True"), node("b", "False")));

        assertThat(zoneHealth.isFullDisruption()).isFalse();
        assertThat(zoneHealth.zoneOf(node("b", "True"))).isEqualTo(new ZoneHealth.Zone(1, 1));
        assertThat(ZoneHealth.of(List.of(node("a", "Unknown"), node("b", "False")))
                        .isFullDisruption())
                .isTrue();
    }

    @Test
    void rateLimitsEvictionsPerZone() {
        ZoneEvictionLimiter limiter = new ZoneEvictionLimiter();

        assertThat(limiter.reserveEviction("a", "node1", 0.1, START)).isZero();
        assertThat(limiter.reserveEviction("a", "node2", 0.1, START.plusSeconds(4)))
                .isEqualTo(Duration.ofSeconds(6));
        assertThat(limiter.reserveEviction("a", "node1", 0.1, START.plusSeconds(4)))
                .isZero();
        assertThat(limiter.reserveEviction("b", "node3", 0.1, START.plusSeconds(4)))
                .isZero();
        assertThat(limiter.reserveEviction("a", "node2", 0.1, START.plusSeconds(10)))
                .isZero();
    }
}
