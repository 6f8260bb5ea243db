package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.ThreadLocalRandom;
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
    private static final int PAUSE = 1_000;

    private final ReentrantLock asking = new ReentrantLock();
    private long answered = System.nanoTime();

    /**
     * Blocks until the API server has responded.
     *
     * @param since responses before this {@link System#nanoTime()} are ignored
     * @param question a cheap probe request
     */
    void await(long since, Runnable question) throws InterruptedException {
        asking.lockInterruptibly();
        try {
            while (answered - since <= 0) {
                if (answers(question)) {
                    answered = System.nanoTime();
                } else {
                    Thread.sleep(ThreadLocalRandom.current().nextInt(PAUSE / 2, PAUSE));
                }
            }
        } finally {
            asking.unlock();
        }
    }

    private static boolean answers(Runnable question) throws InterruptedException {
        try {
            question.run();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() > 0 && e.getCode() < 500) {
                return true;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LOG.warn("The API server is unreachable, retrying: {}", e.getMessage());
            return false;
        }
    }
}
