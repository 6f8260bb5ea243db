package io.davit.port;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for test servers that cannot bind port 0. They lie below the ephemeral range, so the kernel does not assign one
 * to another socket before the server binds it. Other modules get this class from this module's test jar.
 */
public final class FreePort {

    private static final Set<Integer> TRIED_PORTS = ConcurrentHashMap.newKeySet();

    private FreePort() {}

    /** Returns a port that is free on every address and was not returned before. */
    public static int next() {
        return ThreadLocalRandom.current()
                .ints(100, 12_000, 20_000)
                .filter(port -> TRIED_PORTS.add(port) && isFree(port))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("found no free port"));
    }

    private static boolean isFree(int port) {
        try (ServerSocket ignored = new ServerSocket(port)) {
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
