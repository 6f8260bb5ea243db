package io.davit.development;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.controllers.ControlPlane;
import io.davit.controllers.certificates.CsrSigningController;
import io.davit.kubelet.KubeletController;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.davit.kubelet.volumes.LocalVolumeProvisioner;
import io.davit.operator.controller.Controller;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Kubeconfig;
import io.davit.scheduler.Scheduler;
import io.davit.storage.compaction.CompactionSchedule;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An API server, controllers, simulated nodes and the console, embedded in the application's JVM.
 *
 * <p>It stops with the application, but survives a live reload: a reload replaces the application's classes and beans,
 * not library classes, so the static state here, including the server and its objects, is kept.
 */
final class DevelopmentServer {

    private static final Logger LOG = LoggerFactory.getLogger(DevelopmentServer.class);
    private static final int CLIENT_TIMEOUT_MILLIS = 60_000;
    private static final Map<Path, DevelopmentServer> RUNNING_SERVERS = new HashMap<>();

    private final Path directory;
    private final int nodeCount;
    private final CompactionSchedule compaction;
    private final DavitServer server;
    private final Kubeconfig kubeconfig;
    private final CompletableFuture<ControlPlane> controlPlane;
    private final @Nullable DevelopmentConsole console;
    private boolean keepRunningForLiveReload;
    private boolean connectionInfoLogged;

    private DevelopmentServer(Path directory, DevelopmentProperties properties) {
        this.directory = directory;
        this.nodeCount = properties.nodes();
        List<Controller> selected = createControllers(properties.nodes());
        // Persisted for the next run, because generating the kubeconfig's key dominates startup time.
        Keyring keyring = Keyring.in(directory.resolve("pki"), HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        MemoryStore store = MemoryStore.create();
        this.server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withPort(properties.port())
                .withServiceAccounts());
        this.compaction = CompactionSchedule.start(store);
        this.kubeconfig = server.kubeconfig();
        kubeconfig.writeTo(kubeconfigFile());
        this.console =
                properties.console() ? new DevelopmentConsole(kubeconfig, kubeconfigFile(), clientConfig()) : null;
        this.controlPlane = CompletableFuture.supplyAsync(
                        () -> ControlPlane.start(
                                clientConfig(), CsrSigningController.withSigner(keyring.signer(), selected)),
                        task -> Thread.ofPlatform().name("start-controllers").start(task))
                .whenComplete((running, failed) -> {
                    if (failed != null) {
                        LOG.warn(
                                "The controllers failed to start, so pods, garbage collection and namespace deletion will not run",
                                failed);
                    }
                });
    }

    private static List<Controller> createControllers(int nodes) {
        List<Controller> all = new ArrayList<>(ControlPlane.controllers());
        if (nodes > 0) {
            all.addAll(ControlPlane.workloads());
            all.add(new Scheduler(Scheduler.DEFAULT_SCHEDULER_NAME));
            all.add(KubeletController.withImpersonation(KubeletController.defaultNodes(nodes), new SimulatedRuntime()));
            all.add(new LocalVolumeProvisioner());
        }
        return all;
    }

    /**
     * Returns the server for this directory, starting it if necessary.
     *
     * @param liveReloadEnabled whether live reload is enabled, so that the server must survive the application context
     */
    static DevelopmentServer getOrStart(Path directory, DevelopmentProperties properties, boolean liveReloadEnabled) {
        synchronized (RUNNING_SERVERS) {
            DevelopmentServer running = RUNNING_SERVERS.computeIfAbsent(directory, path -> start(path, properties));
            running.keepRunningForLiveReload = liveReloadEnabled;
            return running;
        }
    }

    /** Returns the server that stands in for a target, starting it if necessary. It has no console. */
    DevelopmentServer getOrStartTarget(String name) {
        return getOrStart(
                directory.resolve("targets").resolve(name),
                new DevelopmentProperties(true, 0, null, nodeCount, false),
                keepRunningForLiveReload);
    }

    /** Returns a client configuration that tolerates a machine busy with building and starting. */
    Config clientConfig() {
        return new ConfigBuilder(Config.fromKubeconfig(kubeconfig.text()))
                .withConnectionTimeout(CLIENT_TIMEOUT_MILLIS)
                .withRequestTimeout(CLIENT_TIMEOUT_MILLIS)
                .build();
    }

    /** Logs, once, how to open the console and connect with kubectl, as soon as the cluster is ready. */
    synchronized void logConnectionInfo() {
        if (!connectionInfoLogged) {
            connectionInfoLogged = true;
            List<String> missing = controlPlane
                    .thenApply(ControlPlane::awaitReady)
                    .exceptionally(neverStarted -> List.of("the controllers"))
                    .join();
            String incomplete =
                    missing.isEmpty() ? "" : ", but startup is incomplete. Missing: " + String.join(", ", missing);
            System.out.printf(
                    "%nDavit is %s at %s%s%n%s%s%n%n",
                    missing.isEmpty() ? "ready" : "serving",
                    server.url(),
                    incomplete,
                    console == null ? "" : console.signInMessage() + System.lineSeparator(),
                    Kubeconfig.export(kubeconfigFile()));
        }
    }

    void applicationEnded() {
        synchronized (RUNNING_SERVERS) {
            if (!keepRunningForLiveReload) {
                RUNNING_SERVERS.remove(directory);
                if (console != null) {
                    console.close();
                }
                controlPlane
                        .thenAccept(ControlPlane::close)
                        .exceptionally(neverStarted -> null)
                        .join();
                compaction.close();
                server.close();
            }
        }
    }

    Path kubeconfigFile() {
        return directory.resolve("kubeconfig");
    }

    /**
     * Starts the server under the library class loader, because threads inherit the context class loader, which a
     * reload replaces.
     */
    private static DevelopmentServer start(Path directory, DevelopmentProperties properties) {
        Thread current = Thread.currentThread();
        ClassLoader previousLoader = current.getContextClassLoader();
        current.setContextClassLoader(DevelopmentServer.class.getClassLoader());
        try {
            return new DevelopmentServer(directory, properties);
        } finally {
            current.setContextClassLoader(previousLoader);
        }
    }
}
