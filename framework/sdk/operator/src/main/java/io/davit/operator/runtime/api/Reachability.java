package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when a server that did not answer is back.
 *
 * <p>One thread asks, and all others wait for what it learns: so a server that starts is not asked by everybody at once, and the connection is
 * there that all can share.
 */
final class Reachability {

    private static final Logger LOG = LoggerFactory.getLogger(Reachability.class);
    private static final int PAUSE = 1_000;

    private final ReentrantLock asking = new ReentrantLock();
    private long answered = System.nanoTime();

    /**
     * Returns when the server has answered.
     *
     * @param since an answer before this {@link System#nanoTime()} does not count
     * @param question any small request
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
