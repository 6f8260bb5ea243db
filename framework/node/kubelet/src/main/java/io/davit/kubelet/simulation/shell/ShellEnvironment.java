package io.davit.kubelet.simulation.shell;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A process's access to the clock and the network. */
public interface ShellEnvironment {

    Instant now();

    void sleep(Duration time) throws InterruptedException;

    /** Resolves a host name; empty if it is unknown. */
    List<String> resolveHost(String name);

    /**
     * Sends a GET request and returns the response.
     *
     * @throws IOException with the C library's message if the connection fails
     */
    HttpResult httpGet(String host, int port, String path) throws IOException;

    /**
     * @param body the response body
     */
    record HttpResult(int code, String body) {}
}
