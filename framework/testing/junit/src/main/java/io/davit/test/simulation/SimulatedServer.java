package io.davit.test.simulation;

import io.davit.model.internal.ApiTransport;
import io.davit.test.fault.Responses;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** An API server as the threads of a simulation see it: a request is one step, and the seed decides when watch events arrive. */
public record SimulatedServer(Simulation simulation, ApiTransport server) implements ApiTransport {

    @Override
    public boolean serves(String path) {
        return server.serves(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        return CompletableFuture.completedFuture(simulation.atomically(() -> request.isWatch()
                ? watch(request)
                : Responses.buffer(server.send(request).join())));
    }

    private Response watch(Request request) {
        String name = "events of " + request.path() + " " + request.parameter("labelSelector") + " "
                + request.header("Accept");
        Executor steps = task -> simulation.start(
                name,
                () -> simulation.atomically(() -> {
                    task.run();
                    return true;
                }));
        return server.send(request.withWatchExecutor(steps)).join();
    }
}
