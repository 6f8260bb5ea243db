package io.davit.bench;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The benchmark options.
 *
 * @param serverCommand the command that starts an API server, to which {@code --data}, {@code --port} and so on are added
 * @param baselineServerCommand the command that runs {@link BaselineServer}
 * @param objectCount the number of 1.5 KB objects to create before measuring lists
 * @param watcherCount the number of watch connections
 * @param crdCount the number of large CRDs for the memory measurement
 * @param measurementTime time per measurement
 * @param startCount the number of server starts to measure
 * @param storeFlags flags that select an external store for the server; the benchmark's data is left there
 * @param peer another API server to put under the same load
 */
public record BenchOptions(
        List<String> serverCommand,
        List<String> baselineServerCommand,
        int objectCount,
        int watcherCount,
        int crdCount,
        Duration measurementTime,
        int startCount,
        List<String> storeFlags,
        @Nullable Peer peer) {

    public BenchOptions {
        serverCommand = List.copyOf(serverCommand);
        baselineServerCommand = List.copyOf(baselineServerCommand);
        storeFlags = List.copyOf(storeFlags);
    }

    /**
     * An API server that is already running.
     *
     * @param pids its process IDs on this machine, if any, for measuring CPU time and memory
     */
    public record Peer(URI address, ClientCredentials credentials, List<Long> pids) {

        public Peer {
            pids = List.copyOf(pids);
        }
    }
}
