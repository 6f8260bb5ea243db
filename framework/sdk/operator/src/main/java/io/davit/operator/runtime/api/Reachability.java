package io.davit.operator.runtime.api;

import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URL;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects when an unreachable API server is available again.
 *
 * <p>One thread probes while the others wait for the result. This avoids a thundering herd on a starting server, and
 * establishes the connection that all of them share.
 */
final class Reachability {

    private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);
    private static final int PROBE_INTERVAL_MILLIS = 1_000;

    private final ReentrantLock probeLock = new ReentrantLock();
    private final Platform platform;
    private long lastResponseNanos;

    Reachability(Platform platform) {
        this.platform = platform;
        this.lastResponseNanos = platform.nanoTime();
    }

    Platform platform() {
        return platform;
    }

    /**
     * Blocks until the API server has responded.
     *
     * @param sinceNanos responses before this {@link Platform#nanoTime()} are ignored
     * @param probe a cheap probe request
     */
    void awaitResponse(long sinceNanos, URL server, Runnable probe) throws InterruptedException {
        probeLock.lockInterruptibly();
        try {
            while (lastResponseNanos - sinceNanos < 0) {
                if (probeSucceeds(server, probe)) {
                    lastResponseNanos = platform.nanoTime();
                } else {
                    platform.sleep(Duration.ofMillis(
                            platform.random().nextInt(PROBE_INTERVAL_MILLIS / 2, PROBE_INTERVAL_MILLIS)));
                }
            }
        } finally {
            probeLock.unlock();
        }
    }

    private static boolean probeSucceeds(URL server, Runnable probe) throws InterruptedException {
        try {
            probe.run();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() > 0 && e.getCode() < 500) {
                return true;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LOG.warn("The API server at {} is unreachable, retrying: {}", server, e.getMessage());
            return false;
        }
    }
}
