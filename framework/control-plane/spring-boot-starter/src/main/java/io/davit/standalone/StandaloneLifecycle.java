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
 */
final class StandaloneLifecycle implements SmartLifecycle, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneLifecycle.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private final StandaloneServer standalone;
    private final DavitServer server;
    private final Operators operators;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread releaseWatcher =
            Thread.ofPlatform().name("davit-release").daemon().unstarted(this::followReleases);
    private volatile String problem = "";

    StandaloneLifecycle(StandaloneServer standalone, DavitServer server, Operators operators) {
        this.standalone = standalone;
        this.server = server;
        this.operators = operators;
    }

    @Override
    public void start() {
        server.health().add(List.of(HealthCheck.ofReadiness("release", () -> problem)));
        try {
            boolean installed = standalone.install();
            // Replicas of another release now depend on the webhooks of this one, so they must not wait for its caches.
            boolean opensEarly = standalone.parts().releases().hasOtherReleases();
            if (opensEarly) {
                ServerInternals.of(server).openPort();
            }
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
        stopped.countDown();
        ServerInternals.of(server).closePort();
        try {
            releaseWatcher.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
