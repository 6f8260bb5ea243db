package io.davit.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulingQueueTest {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Pod WEB = pod("web", "data");

    private final List<Object> woken = new ArrayList<>();
    private final SchedulingQueue queue = new SchedulingQueue(cluster(), PAUSE, PAUSE.multipliedBy(10));

    @Test
    void aPodThatFitsNowhereWaitsForAChange() {
        queue.begin(WEB);
        queue.failed(WEB, false);
        queue.end(WEB);
        assertThat(queue.pause(WEB)).isEqualTo(Duration.ofMinutes(5));

        queue.roomChanged();

        assertThat(queue.pause(WEB)).isEqualTo(PAUSE);
        assertThat(woken).containsExactly(Key.of(WEB));
    }

    @Test
    void aChangeDuringADecisionCounts() {
        queue.begin(WEB);
        queue.roomChanged();
        queue.failed(WEB, false);
        queue.end(WEB);

        assertThat(queue.pause(WEB)).isEqualTo(PAUSE);
    }

    @Test
    void aClaimThatArrivesDuringADecisionWakesItsPods() {
        Pod other = pod("other", "logs");
        queue.begin(WEB);
        queue.begin(other);
        queue.claimChanged(claim("data"));
        queue.waitsForClaims(WEB);
        queue.waitsForClaims(other);

        assertThat(woken).containsExactly(Key.of(WEB));
    }

    @Test
    void whatChangedBeforeADecisionIsKnownToIt() {
        queue.begin(WEB);
        queue.roomChanged();
        queue.end(WEB);

        queue.begin(WEB);
        queue.failed(WEB, false);
        queue.end(WEB);

        assertThat(queue.pause(WEB)).isEqualTo(Duration.ofMinutes(5));
    }

    private static Pod pod(String name, String claim) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .withUid(name)
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("volume")
                .withNewPersistentVolumeClaim(claim, false)
                .endVolume()
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim claim(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .build();
    }

    /** Time stands still, and those who are woken are noted. */
    private Cluster cluster() {
        return (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("now")) {
                        return Instant.EPOCH;
                    }
                    assertThat(method.getName()).isEqualTo("enqueue");
                    woken.add(arguments[0]);
                    return null;
                });
    }
}
