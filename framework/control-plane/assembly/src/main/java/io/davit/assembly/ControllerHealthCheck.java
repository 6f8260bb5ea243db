package io.davit.assembly;

import io.davit.apiserver.discovery.HealthCheck;
import io.davit.operator.runtime.controller.RunningController;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A health check for a controller's watches. Watches reconnect routinely, so it only fails if one stays disconnected.
 */
final class ControllerHealthCheck implements Supplier<String> {

    private static final Duration DISCONNECT_GRACE_PERIOD = Duration.ofSeconds(10);

    private final RunningController controller;
    private @Nullable Long disconnectedSinceNanos;

    private ControllerHealthCheck(RunningController controller) {
        this.controller = controller;
    }

    static HealthCheck of(RunningController controller) {
        return HealthCheck.of(controller.name(), new ControllerHealthCheck(controller));
    }

    @Override
    public synchronized String get() {
        if (controller.isHealthy()) {
            disconnectedSinceNanos = null;
            return "";
        }
        long now = System.nanoTime();
        long since = disconnectedSinceNanos == null ? now : disconnectedSinceNanos;
        disconnectedSinceNanos = since;
        return now - since < DISCONNECT_GRACE_PERIOD.toNanos() ? "" : "a watch is disconnected";
    }
}
