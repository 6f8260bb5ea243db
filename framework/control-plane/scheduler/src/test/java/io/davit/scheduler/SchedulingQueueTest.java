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

    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(1);
    private static final Pod WEB_POD = pod("web", "data");

    private final List<Object> requeuedKeys = new ArrayList<>();
    private final SchedulingQueue queue =
            new SchedulingQueue(fakeCluster(), INITIAL_BACKOFF, INITIAL_BACKOFF.multipliedBy(10));

    @Test
    void requeuesUnschedulablePodOnCapacityChange() {
        queue.markInFlight(WEB_POD);
        queue.recordFailure(WEB_POD, false);
        queue.markDone(WEB_POD);
        assertThat(queue.remainingBackoff(WEB_POD)).isEqualTo(Duration.ofMinutes(5));

        queue.onCapacityChange();

        assertThat(queue.remainingBackoff(WEB_POD)).isEqualTo(INITIAL_BACKOFF);
        assertThat(requeuedKeys).containsExactly(Key.of(WEB_POD));
    }

    @Test
    void requeuesPodWithTopologySpreadConstraintsWhenAnotherIsAssigned() {
        Pod spread = pod("spread", "data")
                .edit()
                .editSpec()
                .addNewTopologySpreadConstraint()
                .withTopologyKey("zone")
                .endTopologySpreadConstraint()
                .endSpec()
                .build();
        for (Pod pod : List.of(WEB_POD, spread)) {
            queue.markInFlight(pod);
            queue.recordFailure(pod, false);
            queue.markDone(pod);
        }

        queue.onPodAssigned();

        assertThat(requeuedKeys).containsExactly(Key.of(spread));
    }

    @Test
    void aChangeDuringASchedulingCycleRequeuesThePod() {
        queue.markInFlight(WEB_POD);
        queue.onCapacityChange();
        queue.recordFailure(WEB_POD, false);
        queue.markDone(WEB_POD);

        assertThat(queue.remainingBackoff(WEB_POD)).isEqualTo(INITIAL_BACKOFF);
    }

    @Test
    void requeuesInFlightPodWhenItsPvcChanges() {
        Pod other = pod("other", "logs");
        queue.markInFlight(WEB_POD);
        queue.markInFlight(other);
        queue.onPvcChange(pvc("data"));
        queue.markWaitingForClaims(WEB_POD);
        queue.markWaitingForClaims(other);

        assertThat(requeuedKeys).containsExactly(Key.of(WEB_POD));
    }

    @Test
    void ignoresClusterEventsFromEarlierSchedulingCycle() {
        queue.markInFlight(WEB_POD);
        queue.onCapacityChange();
        queue.markDone(WEB_POD);

        queue.markInFlight(WEB_POD);
        queue.recordFailure(WEB_POD, false);
        queue.markDone(WEB_POD);

        assertThat(queue.remainingBackoff(WEB_POD)).isEqualTo(Duration.ofMinutes(5));
    }

    private static Pod pod(String name, String pvcName) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .withUid(name)
                .endMetadata()
                .withNewSpec()
                .addNewVolume()
                .withName("volume")
                .withNewPersistentVolumeClaim(pvcName, false)
                .endVolume()
                .endSpec()
                .build();
    }

    private static PersistentVolumeClaim pvc(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .build();
    }

    /** Time stands still, and those who are woken are noted. */
    private Cluster fakeCluster() {
        return (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("now")) {
                        return Instant.EPOCH;
                    }
                    assertThat(method.getName()).isEqualTo("enqueue");
                    requeuedKeys.add(arguments[0]);
                    return null;
                });
    }
}
