package io.davit.controllers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeHeartbeatMonitorTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Node NODE =
            new NodeBuilder().withNewMetadata().withName("node1").endMetadata().build();

    private Duration elapsed = Duration.ZERO;
    private final NodeHeartbeatMonitor monitor = new NodeHeartbeatMonitor(() -> elapsed.toNanos());

    private static Optional<Lease> leaseRenewedAt(Instant time) {
        return Optional.of(new LeaseBuilder()
                .withNewSpec()
                .withRenewTime(time.atZone(ZoneOffset.UTC))
                .endSpec()
                .build());
    }

    private Duration remainingGracePeriod(Instant renewed, int seconds) {
        return monitor.remainingGracePeriod(NODE, leaseRenewedAt(renewed), START.plusSeconds(seconds));
    }

    @Test
    void expiresGracePeriod51SecondsAfterLastHeartbeat() {
        assertThat(remainingGracePeriod(START, 0)).isEqualTo(Duration.ofSeconds(50));
        assertThat(remainingGracePeriod(START, 20)).isEqualTo(Duration.ofSeconds(30));
        assertThat(remainingGracePeriod(START, 50)).isEqualTo(Duration.ofSeconds(1));
        elapsed = Duration.ofSeconds(1);
        assertThat(remainingGracePeriod(START, 51)).isZero();
    }

    @Test
    void grantsExtraGracePeriodAfterClockJump() {
        remainingGracePeriod(START, 0);
        assertThat(remainingGracePeriod(START, 3600)).isEqualTo(Duration.ofSeconds(1));
        assertThat(remainingGracePeriod(START.plusSeconds(3600), 3600)).isEqualTo(Duration.ofSeconds(50));
    }

    @Test
    void extendsGracePeriodForLongerLeaseDuration() {
        Optional<Lease> lease = leaseRenewedAt(START);
        lease.orElseThrow().getSpec().setLeaseDurationSeconds(40);
        assertThat(monitor.remainingGracePeriod(NODE, lease, START)).isEqualTo(Duration.ofSeconds(50));
        lease.orElseThrow().getSpec().setLeaseDurationSeconds(400);
        assertThat(monitor.remainingGracePeriod(NODE, lease, START)).isEqualTo(Duration.ofSeconds(410));
    }

    @Test
    void usesOneMinuteStartupGracePeriod() {
        assertThat(monitor.remainingGracePeriod(NODE, Optional.empty(), START)).isEqualTo(Duration.ofSeconds(60));
    }
}
