package io.davit.operator.runtime.reconcile.preview;

import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.preview.DryRunWrites;
import io.davit.operator.runtime.preview.Finding;
import io.davit.operator.runtime.reconcile.placement.TargetConnections;
import io.davit.operator.runtime.schedule.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The connections of a preview to the operator's targets, which receive only dry runs. */
public final class PreviewedTargets implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Map<String, DryRunWrites> writesByTarget = new ConcurrentSkipListMap<>();
    private final TargetConnections connections;
    private final Platform platform;

    /** @param factory creates the connections with a decorator of their clients */
    public PreviewedTargets(
            Function<BiFunction<String, ApiClient, ApiClient>, TargetConnections> factory, Platform platform) {
        this.platform = platform;
        this.connections = factory.apply((target, api) -> {
            DryRunWrites writes = new DryRunWrites(api);
            writesByTarget.put(target, writes);
            return api.withWriteHandler(writes);
        });
    }

    public TargetConnections connections() {
        return connections;
    }

    /** Waits until each target is available or has failed. The objects in the others are reported as unknown. */
    void connect(Duration timeout) {
        connections.start(objects -> {}, (resource, reason) -> {});
        long deadline = platform.nanoTime() + timeout.toNanos();
        try {
            while (!connections.isIdle() && platform.nanoTime() - deadline < 0) {
                platform.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    List<Finding> drainFindings() {
        return writesByTarget.entrySet().stream()
                .flatMap(target -> target.getValue().drainFindings().stream()
                        .map(each -> new Finding(
                                each.type(), each.subject() + " in target " + target.getKey(), each.fields())))
                .toList();
    }

    @Override
    public void close() {
        connections.close();
    }
}
