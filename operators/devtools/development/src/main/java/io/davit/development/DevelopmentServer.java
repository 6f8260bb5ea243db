package io.davit.development;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.controllers.ControlPlane;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An API server and controllers embedded in the application's JVM.
 *
 * <p>It stops with the application, but survives a live reload: a reload replaces the application's classes and beans,
 * not library classes, so the static state here, including the server and its objects, is kept.
 */
final class DevelopmentServer {

    private static final Logger LOG = LoggerFactory.getLogger(DevelopmentServer.class);
    private static final int PATIENCE = 60_000;
    private static final Map<Path, DevelopmentServer> RUNNING = new HashMap<>();

    private final Path directory;
    private final CompactionSchedule compaction;
    private final DavitServer server;
    private final Kubeconfig kubeconfig;
    private final CompletableFuture<ControlPlane> controllers;
    private boolean outlivesApplication;
    private boolean announced;

    private DevelopmentServer(Path directory, int port) {
        this.directory = directory;
        // Persisted for the next run, because generating the kubeconfig's key dominates startup time.
        Keyring keyring = Keyring.in(directory.resolve("pki"), HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        MemoryStore store = MemoryStore.create();
        this.server = DavitServer.start(
                DavitServerOptions.of(store, keyring).withPort(port).withServiceAccounts());
        this.compaction = CompactionSchedule.start(store);
        this.kubeconfig = server.kubeconfig();
        kubeconfig.writeTo(file());
        this.controllers = CompletableFuture.supplyAsync(
                        () -> ControlPlane.start(
                                config(), CsrSigningController.by(keyring.signer(), ControlPlane.controllers())),
                        task -> Thread.ofPlatform().name("start-controllers").start(task))
                .whenComplete((running, failed) -> {
                    if (failed != null) {
                        LOG.warn(
                                "The controllers failed to start, so garbage collection and namespace deletion will not run",
                                failed);
                    }
                });
    }

    /**
     * Returns the server for this directory, starting it if necessary.
     *
     * @param reloaded whether live reload is enabled, so that the server must survive the application context
     */
    static DevelopmentServer in(Path directory, int port, boolean reloaded) {
        synchronized (RUNNING) {
            DevelopmentServer running = RUNNING.computeIfAbsent(directory, path -> start(path, port));
            running.outlivesApplication = reloaded;
            return running;
        }
    }

    /** Returns a client configuration that tolerates a machine busy with building and starting. */
    Config config() {
        return new ConfigBuilder(Config.fromKubeconfig(kubeconfig.text()))
                .withConnectionTimeout(PATIENCE)
                .withRequestTimeout(PATIENCE)
                .build();
    }

    /** Logs, once, how to connect with kubectl, as soon as the cluster is ready. */
    synchronized void announce() {
        if (!announced) {
            announced = true;
            List<String> missing = controllers
                    .thenApply(ControlPlane::awaitReady)
                    .exceptionally(neverStarted -> List.of("the controllers"))
                    .join();
            String incomplete =
                    missing.isEmpty() ? "" : ", but startup is incomplete. Missing: " + String.join(", ", missing);
            System.out.printf(
                    "%nDavit is %s at %s%s%n%s%n%n",
                    missing.isEmpty() ? "ready" : "serving", server.url(), incomplete, Kubeconfig.export(file()));
        }
    }

    void applicationEnded() {
        synchronized (RUNNING) {
            if (!outlivesApplication) {
                RUNNING.remove(directory);
                controllers
                        .thenAccept(ControlPlane::close)
                        .exceptionally(neverStarted -> null)
                        .join();
                compaction.close();
                server.close();
            }
        }
    }

    private Path file() {
        return directory.resolve("kubeconfig");
    }

    /**
     * Starts the server under the library class loader, because threads inherit the context class loader, which a
     * reload replaces.
     */
    private static DevelopmentServer start(Path directory, int port) {
        Thread current = Thread.currentThread();
        ClassLoader reloaded = current.getContextClassLoader();
        current.setContextClassLoader(DevelopmentServer.class.getClassLoader());
        try {
            return new DevelopmentServer(directory, port);
        } finally {
            current.setContextClassLoader(reloaded);
        }
    }
}
