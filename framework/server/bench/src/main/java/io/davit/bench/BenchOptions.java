package io.davit.bench;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The benchmark options.
 *
 * @param server the command that starts an API server, to which {@code --data}, {@code --port} and so on are added
 * @param rawServer the command that runs {@link RawServer}
 * @param objects the number of 1.5 KB objects to create before measuring lists
 * @param watchers the number of watch connections
 * @param definitions the number of large CRDs for the memory measurement
 * @param slice time per measurement
 * @param starts the number of server starts to measure
 * @param store flags that select an external store for the server; the benchmark's data is left there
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
     * @param processes its process IDs on this machine, if any, for measuring CPU time and memory
     */
    public record Peer(URI address, ClientCredentials login, List<Long> processes) {

        public Peer {
            processes = List.copyOf(processes);
        }
    }
}
