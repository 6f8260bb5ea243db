package io.davit.development;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.controllers.ControlPlane;
import io.davit.controllers.certificates.CertificateSigning;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An API server inside the application's JVM, with the controllers of a control plane.
 *
 * <p>It ends with the application, unless that is only reloaded: a live reload makes the application's classes and beans anew, but not the
 * classes of libraries. So what is static here stays, and with it the server and its objects.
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
        // Kept for the next run: a new key for the kubeconfig takes longer to make than all the rest.
        Keyring keyring = Keyring.in(directory.resolve("pki"), HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        MemoryStore store = MemoryStore.create();
        this.server = DavitServer.start(
                DavitServerOptions.of(store, keyring).withPort(port).withServiceAccounts());
        this.compaction = CompactionSchedule.start(store);
        this.kubeconfig = server.kubeconfig();
        kubeconfig.writeTo(file());
        this.controllers = CompletableFuture.supplyAsync(
                        () -> ControlPlane.start(
                                config(), CertificateSigning.by(keyring.signer(), ControlPlane.controllers())),
                        task -> Thread.ofPlatform().name("start-controllers").start(task))
                .whenComplete((running, failed) -> {
                    if (failed != null) {
                        LOG.warn("The controllers did not start, so what an owner or a namespace leaves stays", failed);
                    }
                });
    }

    /**
     * The server with this directory, started if it does not run yet.
     *
     * @param reloaded whether live reloads are on, so that the end of the application may not be the end
     */
    static DevelopmentServer in(Path directory, int port, boolean reloaded) {
        synchronized (RUNNING) {
            DevelopmentServer running = RUNNING.computeIfAbsent(directory, path -> start(path, port));
            running.outlivesApplication = reloaded;
            return running;
        }
    }

    /** For machines that build and start everything at once. */
    Config config() {
        return new ConfigBuilder(Config.fromKubeconfig(kubeconfig.text()))
                .withConnectionTimeout(PATIENCE)
                .withRequestTimeout(PATIENCE)
                .build();
    }

    /** How kubectl reaches the server, when it was not told before. */
    synchronized void announce() {
        if (!announced) {
            announced = true;
            System.out.printf("%nDavit is ready at %s%n%s%n%n", server.url(), Kubeconfig.export(file()));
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

    /** Threads remember the class loader of who started them, which must not be the one that a reload replaces. */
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
