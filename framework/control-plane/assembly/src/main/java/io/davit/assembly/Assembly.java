package io.davit.assembly;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.discovery.HealthCheck;
import io.davit.apiserver.security.StaticToken;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.operator.controller.Controller;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** An API server with its controllers, each of which calls it directly under its own service account. */
public final class Assembly implements AutoCloseable {

    private final CompletableFuture<List<String>> startup = new CompletableFuture<>();
    private final SharedMeterRegistry meters = new SharedMeterRegistry();
    private final RunningControllers controllers;
    private final DavitServer server;

    private Assembly(
            DavitServerOptions options, List<Controller> selected, LeaderLeases leases, List<StaticToken> localTokens) {
        controllers = new RunningControllers(
                CsrSigningController.withSigner(options.keyring().signer(), selected), leases, meters);
        Stream<StaticToken> ownTokens = Stream.concat(controllers.tokens().stream(), localTokens.stream())
                .map(StaticToken::asInProcess);
        server = DavitServer.start(options.withTokens(
                        Stream.concat(ownTokens, options.tokens().stream()).toList())
                .withHealthCheck(HealthCheck.ofReadiness(
                        "poststarthook/start-controllers", () -> startup.isDone() ? "" : "not finished")));
    }

    /**
     * Starts the server, whose {@code /readyz} fails until the {@linkplain #startControllers controllers have started}.
     *
     * @param localTokens the credentials of the other clients in the process
     */
    public static Assembly startServer(
            DavitServerOptions options,
            List<Controller> controllers,
            LeaderLeases leases,
            List<StaticToken> localTokens) {
        if (options.store().isShared()) {
            // generate the signing key now, so that joining servers can copy it
            options.keyring().accountKeys().signing();
        }
        return new Assembly(options, controllers, leases, localTokens);
    }

    /**
     * Starts the controllers in the background.
     *
     * @param others the startup of other components that readiness waits for
     * @return completes when startup is over, with descriptions of what is still missing
     */
    public CompletableFuture<List<String>> startControllers(CompletableFuture<List<String>> others) {
        var unused = controllers
                .start(server)
                .thenCombine(
                        others,
                        (some, more) ->
                                Stream.concat(some.stream(), more.stream()).toList())
                .thenAccept(startup::complete);
        return startup;
    }

    public DavitServer server() {
        return server;
    }

    /** Returns the registry whose meters the server's {@code /metrics} exposes. */
    public MeterRegistry meters() {
        return meters.registryFor(server);
    }

    /** Stops the controllers. The caller closes the server afterwards. */
    @Override
    public void close() {
        controllers.close();
    }
}
