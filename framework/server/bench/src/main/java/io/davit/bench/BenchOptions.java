package io.davit.bench;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to measure.
 *
 * @param server the command that starts an API server, to which {@code --data}, {@code --port} and so on are added
 * @param rawServer the command that runs {@link RawServer}
 * @param objects objects of 1.5 KB to fill the server with before lists
 * @param watchers connections that watch
 * @param definitions large CustomResourceDefinitions to measure memory with
 * @param slice time per measurement
 * @param starts how often to start the server
 * @param store flags that put the measured server on another store than its own; the measured data are left there
 * @param peer another API server to put under the same load
 */
public record BenchOptions(
        List<String> server,
        List<String> rawServer,
        int objects,
        int watchers,
        int definitions,
        Duration slice,
        int starts,
        List<String> store,
        @Nullable Peer peer) {

    public BenchOptions {
        server = List.copyOf(server);
        rawServer = List.copyOf(rawServer);
        store = List.copyOf(store);
    }

    /**
     * An API server that is already running.
     *
     * @param processes its processes where they run on this machine, for CPU time and memory
     */
    public record Peer(URI address, Login login, List<Long> processes) {

        public Peer {
            processes = List.copyOf(processes);
        }
    }
}
