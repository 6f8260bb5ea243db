package io.davit.apiserver.webhook;

import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Makes the clients with which the server calls others. */
public final class HttpClients {

    /** Not Reactor Netty's global loops: any Spring application in this JVM ends those when it stops. The threads start with the first call. */
    private static final LoopResources LOOPS =
            LoopResources.create("davit-client", Runtime.getRuntime().availableProcessors(), true);

    private HttpClients() {}

    public static HttpClient on(ConnectionProvider connections) {
        return HttpClient.create(connections).runOn(LOOPS);
    }
}
