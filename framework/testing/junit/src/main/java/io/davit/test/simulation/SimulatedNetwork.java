package io.davit.test.simulation;

import io.davit.model.internal.ApiTransport;
import java.net.HttpURLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Lets other threads run while a request or its response is under way. */
public record SimulatedNetwork(Simulation simulation, ApiTransport server) implements ApiTransport {

    @Override
    public boolean serves(String path) {
        return server.serves(path);
    }

    /** After a timeout, a real client sends the request again until its retries are used up. The seed decides whether they are. */
    @Override
    public CompletableFuture<Response> send(Request request) {
        simulation.interleave();
        CompletableFuture<Response> response = server.send(request);
        simulation.interleave();
        boolean timedOut = response.state() == Future.State.SUCCESS
                && response.resultNow().code() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
        return timedOut
                        && !request.path().endsWith("/eviction")
                        && simulation.random().nextBoolean()
                ? send(request)
                : response;
    }
}
