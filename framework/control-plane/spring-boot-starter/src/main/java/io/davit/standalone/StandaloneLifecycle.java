package io.davit.standalone;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.ServerInternals;
import io.davit.apiserver.discovery.HealthCheck;
import io.davit.operator.runtime.Operators;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Opens the port after everything else has started, and closes it first. In between, it runs the operators for as long as this
 * replica's release is the installed one.
 *
 * <p>A stopping replica keeps serving for the shutdown delay, while it moves its connections and the installed release
 * elsewhere. A {@code preStop} hook would move neither.
 */
final class StandaloneLifecycle implements SmartLifecycle, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneLifecycle.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private final StandaloneServer standalone;
    private final DavitServer server;
    private final Operators operators;
    private final Duration shutdownDelay;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread releaseWatcher =
            Thread.ofPlatform().name("davit-release").daemon().unstarted(this::followReleases);
    private volatile String problem = "";

    StandaloneLifecycle(StandaloneServer standalone, DavitServer server, Operators operators, Duration shutdownDelay) {
        this.standalone = standalone;
        this.server = server;
        this.operators = operators;
        this.shutdownDelay = shutdownDelay;
    }

    @Override
    public void start() {
        server.health().add(List.of(HealthCheck.ofReadiness("release", () -> problem)));
        try {
            // Replicas of another release call the webhooks of this one from the moment at which it is installed.
            boolean opensEarly = standalone.hasOtherReleases();
            if (opensEarly) {
                ServerInternals.of(server).openPort();
            }
            boolean installed = standalone.install();
            CompletableFuture<List<String>> controllers =
                    standalone.parts().assembly().startControllers(CompletableFuture.completedFuture(List.of()));
            follow(installed);
            if (!opensEarly) {
                List<String> missing = controllers.join();
                if (!missing.isEmpty()) {
                    LOG.warn("The startup of the controllers is incomplete. Missing: {}", String.join(", ", missing));
                }
                ServerInternals.of(server).openPort();
            }
            releaseWatcher.start();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void followReleases() {
        try {
            while (!stopped.await(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    follow(standalone.install());
                } catch (RuntimeException e) { // the next attempt may succeed, whatever the failure
                    report(String.valueOf(e.getMessage()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow(boolean installed) throws InterruptedException {
        operators.setSuspended(!installed);
        report(standalone.parts().webhooks().findProblem().orElse(""));
    }

    private void report(String current) {
        if (!current.isEmpty() && !current.equals(problem)) {
            LOG.warn("This replica is not ready: {}", current);
        }
        problem = current;
    }

    @Override
    public void stop() {
        try {
            if (isRunning() && shutdownDelay.isPositive()) {
                handOver();
                Thread.sleep(shutdownDelay);
            }
            stopFollowingReleases();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ServerInternals.of(server).closePort();
    }

    /**
     * Leaves the clients, the operators and the release to the other replicas, but keeps serving. If this is the last replica of
     * its release, an older one can therefore roll back without a gap.
     */
    void handOver() throws InterruptedException {
        stopFollowingReleases();
        problem = "it is shutting down";
        ServerInternals.of(server).announceShutdown();
        operators.setSuspended(true);
    }

    private void stopFollowingReleases() throws InterruptedException {
        stopped.countDown();
        releaseWatcher.join();
    }

    @Override
    public boolean isRunning() {
        return releaseWatcher.isAlive();
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public void close() {
        stop();
        standalone.parts().assembly().close();
    }
}
