package io.davit.assembly;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.discovery.HealthCheck;
import io.davit.apiserver.security.StaticToken;
import io.davit.controllers.ControlPlane;
import io.davit.controllers.ControllerAccounts;
import io.davit.operator.controller.Controller;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Runs controllers in the API server's process. They call the server directly and start after it is serving; from then
 * on, they are included in its health checks and metrics.
 */
final class RunningControllers implements AutoCloseable {

    private static final Caller API_SERVER_USER =
            new Caller("system:apiserver", "", List.of("system:masters"), Map.of());

    /** The identity of the shared informers. Its role allows watching all resources. */
    private static final Caller SHARED_INFORMER_IDENTITY =
            new Caller("system:kube-controller-manager", "", List.of(), Map.of());

    private final String informerToken = UUID.randomUUID().toString();
    private final List<Controller> controllers;
    private final ControllerAccounts accounts;
    private final SharedMeterRegistry meters;
    private final LeaderLeases leases;
    private final BackgroundStarter starter = new BackgroundStarter("controllers");
    private final CompletableFuture<ControlPlane> controlPlaneFuture = new CompletableFuture<>();

    RunningControllers(List<Controller> controllers, LeaderLeases leases, SharedMeterRegistry meters) {
        this.controllers = controllers;
        this.leases = leases;
        this.meters = meters;
        this.accounts = new ControllerAccounts(controllers);
    }

    /** Returns the controllers' bearer tokens, which are valid for the life of the process. */
    List<StaticToken> tokens() {
        List<StaticToken> tokens = new ArrayList<>();
        tokens.add(new StaticToken(informerToken, SHARED_INFORMER_IDENTITY));
        accounts.accounts().forEach(each -> tokens.add(new StaticToken(each.token(), toCaller(each))));
        return tokens;
    }

    private static Caller toCaller(ControllerAccounts.Account account) {
        if (account.isServiceAccount()) {
            return Caller.serviceAccount(ControllerAccounts.NAMESPACE, account.name());
        }
        return account.name().isEmpty() ? API_SERVER_USER : new Caller(account.name(), "", List.of(), Map.of());
    }

    /** @return completes when startup is over, with descriptions of what is still missing */
    CompletableFuture<List<String>> start(DavitServer server) {
        if (controllers.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        starter.start(() -> startControlPlane(server), () -> addFailingHealthChecks(server));
        return controlPlaneFuture
                .thenApplyAsync(
                        ControlPlane::awaitReady,
                        task -> Thread.ofVirtual().name("await-ready").start(task))
                .exceptionally(failed -> List.of("the controllers"));
    }

    private void addFailingHealthChecks(DavitServer server) {
        server.health()
                .add(controllers.stream()
                        .map(each -> HealthCheck.of(each.name(), () -> "failed to start"))
                        .toList());
        controlPlaneFuture.cancel(false);
    }

    private Runnable startControlPlane(DavitServer server) {
        ControlPlane started = ControlPlane.start(
                server.url(),
                Pem.certificates(List.of(server.options().keyring().authority())),
                informerToken,
                config -> LocalClients.factory(server, config),
                accounts,
                controllers,
                leases.leaseSettings(ControlPlane.NAME),
                meters.registryFor(server));
        server.health()
                .add(started.running().stream().map(ControllerHealthCheck::of).toList());
        controlPlaneFuture.complete(started);
        return started::close;
    }

    @Override
    public void close() {
        starter.close();
        controlPlaneFuture.cancel(false);
    }
}
