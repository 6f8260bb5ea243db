package io.davit.test;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.Subscription;
import io.davit.test.simulation.SimulatedServer;
import io.davit.test.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The embedded cluster during one simulation. It has new controllers, which remember no earlier simulation, and closing
 * it undoes every write. The cluster's usual controllers must be stopped.
 *
 * <p>A new API server for each simulation would lack the test's CRDs and roles, and the clients of the author's fakes
 * would point to another cluster.
 */
final class SimulatedCluster implements AutoCloseable {

    /** The whole history of a long exploration would fill the heap. */
    private static final int KEPT_REVISIONS = 10_000;

    private final EmbeddedCluster cluster;
    private final Simulation simulation;
    private final ApiTransport server;
    private final Map<String, Optional<Entry>> formerEntries = new ConcurrentHashMap<>();
    private final Subscription writes;
    private List<TestControllers.Running> controllers = List.of();

    SimulatedCluster(EmbeddedCluster cluster, long seed) {
        this.cluster = cluster;
        this.simulation = new Simulation(seed);
        this.server = new SimulatedServer(simulation, cluster.transport());
        this.writes = store().watch(
                        "/",
                        store().revision(),
                        change -> formerEntries.putIfAbsent(change.key(), Optional.ofNullable(change.previous())));
    }

    void start() {
        if (store().revision() > KEPT_REVISIONS) {
            store().compact(store().revision() - KEPT_REVISIONS);
        }
        cluster.follow(simulation);
        controllers = simulation.call(
                "start the controllers",
                () -> cluster.startControllers(
                        simulation.clock(), config -> new LocalClientFactory(server, config).withoutRetries()));
        simulation.advance(Duration.ofSeconds(1));
        simulation.runUntilIdle();
        // The start has waited for real threads, and has depended on what other tests have left in the cluster.
        simulation.rewindSchedule();
    }

    Simulation simulation() {
        return simulation;
    }

    ApiTransport server() {
        return server;
    }

    Store store() {
        return cluster.store();
    }

    @Override
    public void close() {
        try (simulation) {
            simulation.run(
                    "stop the controllers",
                    Duration.ofSeconds(5),
                    () -> controllers.forEach(TestControllers.Running::close));
        } finally {
            writes.close();
            formerEntries.forEach((key, former) -> store().compareAndSet(
                            key,
                            store().get(key).map(Entry::modRevision).orElse(0L),
                            former.map(Entry::value).orElse(null)));
            cluster.follow(null);
        }
    }
}
