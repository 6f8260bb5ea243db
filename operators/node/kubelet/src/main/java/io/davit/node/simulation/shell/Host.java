package io.davit.node.simulation.shell;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What a process has of the world outside of its container. */
public interface Host {

    Instant now();

    void sleep(Duration time) throws InterruptedException;

    /** The addresses of a name; none if nobody knows it. */
    List<String> resolve(String name);

    /**
     * The answer to a GET.
     *
     * @throws IOException with a C library's words if nobody answers
     */
    Page get(String host, int port, String path) throws IOException;

    /** @param body the text of the page */
    record Page(int code, String body) {}
}
