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

    private static final Duration BACKOFF = Duration.ofSeconds(1);
    private static final Pod WEB = pod("web", "data");

    private final List<Object> requeued = new ArrayList<>();
    private final SchedulingQueue queue = new SchedulingQueue(cluster(), BACKOFF, BACKOFF.multipliedBy(10));

    @Test
    void anUnschedulablePodWaitsForAClusterChange() {
        queue.markInFlight(WEB);
        queue.recordFailure(WEB, false);
        queue.done(WEB);
        assertThat(queue.backoff(WEB)).isEqualTo(Duration.ofMinutes(5));

        queue.onCapacityChange();

        assertThat(queue.backoff(WEB)).isEqualTo(BACKOFF);
        assertThat(requeued).containsExactly(Key.of(WEB));
    }

    @Test
    void aChangeDuringASchedulingCycleRequeuesThePod() {
        queue.markInFlight(WEB);
        queue.onCapacityChange();
        queue.recordFailure(WEB, false);
        queue.done(WEB);

        assertThat(queue.backoff(WEB)).isEqualTo(BACKOFF);
    }

    @Test
    void aClaimCreatedDuringACycleRequeuesItsPods() {
        Pod other = pod("other", "logs");
        queue.markInFlight(WEB);
        queue.markInFlight(other);
        queue.onPvcChange(claim("data"));
        queue.markWaitingForClaims(WEB);
        queue.markWaitingForClaims(other);

        assertThat(requeued).containsExactly(Key.of(WEB));
    }

    @Test
    void aChangeBeforeTheCycleDoesNotRequeue() {
        queue.markInFlight(WEB);
        queue.onCapacityChange();
        queue.done(WEB);

        queue.markInFlight(WEB);
        queue.recordFailure(WEB, false);
        queue.done(WEB);

        assertThat(queue.backoff(WEB)).isEqualTo(Duration.ofMinutes(5));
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
                    requeued.add(arguments[0]);
                    return null;
                });
    }
}
