package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.api.CriException;
import io.davit.cri.linux.NodeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the runtime and reports the pods that changed, like kubelet's pod lifecycle event generator (PLEG). containerd
 * 1.x has no container events.
 */
final class PodLifecycleEventGenerator {

    private static final Logger LOG = LoggerFactory.getLogger(PodLifecycleEventGenerator.class);
    private static final Duration RELIST_PERIOD = Duration.ofSeconds(1);
    private static final Duration FAST_RELIST_PERIOD = Duration.ofMillis(100);
    private static final int FAST_RELIST_COUNT = 10;

    private final CriClient cri;
    private final Consumer<PodIdentity> onChange;
    private final Runnable onRecovered;
    private final Semaphore relistSignal = new Semaphore(0);
    private Map<PodIdentity, Set<Object>> lastStatesByPod = Map.of();
    private boolean lastRelistFailed;

    /**
     * @param onRecovered called when the runtime becomes available again
     */
    PodLifecycleEventGenerator(CriClient cri, Consumer<PodIdentity> onChange, Runnable onRecovered) {
        this.cri = cri;
        this.onChange = onChange;
        this.onRecovered = onRecovered;
    }

    /** Polls faster for a second, because a container that just started may exit immediately. */
    void requestRelist() {
        relistSignal.release();
    }

    /** Polls until the thread is interrupted. */
    void run() throws InterruptedException {
        for (int fast = 0; ; ) {
            relist();
            if (fast > 0) {
                Thread.sleep(FAST_RELIST_PERIOD);
                fast = relistSignal.drainPermits() > 0 ? FAST_RELIST_COUNT : fast - 1;
            } else if (relistSignal.tryAcquire(RELIST_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                fast = FAST_RELIST_COUNT;
            }
        }
    }

    private void relist() {
        Map<PodIdentity, Set<Object>> now = new HashMap<>();
        try {
            cri.listSandboxes("")
                    .forEach(each -> now.computeIfAbsent(each.owner(), key -> new HashSet<>())
                            .add(each));
            cri.listContainers("")
                    .forEach(each -> now.computeIfAbsent(each.owner(), key -> new HashSet<>())
                            .add(each));
        } catch (CriException | NodeException e) {
            if (!lastRelistFailed && !Thread.currentThread().isInterrupted()) {
                LOG.warn("The container runtime is not responding: {}", e.getMessage());
            }
            lastRelistFailed = true;
            return;
        }
        Stream.concat(now.keySet().stream(), lastStatesByPod.keySet().stream())
                .distinct()
                .filter(owner -> !Objects.equals(now.get(owner), lastStatesByPod.get(owner)))
                .forEach(onChange);
        lastStatesByPod = now;
        if (lastRelistFailed) {
            lastRelistFailed = false;
            onRecovered.run();
        }
    }
}
