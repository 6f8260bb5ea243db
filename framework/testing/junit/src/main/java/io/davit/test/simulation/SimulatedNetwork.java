package io.davit.test.simulation;

import io.davit.model.internal.ApiTransport;
import java.net.HttpURLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Lets other threads run while a request or its response is under way. */
public record SimulatedNetwork(Simulation simulation, ApiTransport server, Consumer<Request> onSend)
        implements ApiTransport {

    @Override
    public boolean serves(String path) {
        return server.serves(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        onSend.accept(request);
        return deliver(request);
    }

    /** After a timeout, a real client sends the request again until its retries are used up. The seed decides whether they are. */
    private CompletableFuture<Response> deliver(Request request) {
        simulation.interleave();
        CompletableFuture<Response> response = server.send(request);
        simulation.interleave();
        boolean timedOut = response.state() == Future.State.SUCCESS
                && response.resultNow().code() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
        return timedOut
                        && !request.path().endsWith("/eviction")
                        && simulation.random().nextBoolean()
                ? deliver(request)
                : response;
    }
}
