package io.davit.apiserver.webhook;

import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Creates the server's outbound HTTP clients. */
public final class HttpClients {

    /**
     * Dedicated event loops, because any Spring application in the JVM disposes of Reactor Netty's global ones on
     * shutdown. The threads start on first use.
     */
    private static final LoopResources LOOP_RESOURCES =
            LoopResources.create("davit-client", Runtime.getRuntime().availableProcessors(), true);

    private HttpClients() {}

    public static HttpClient withPool(ConnectionProvider connections) {
        return HttpClient.create(connections).runOn(LOOP_RESOURCES);
    }
}
