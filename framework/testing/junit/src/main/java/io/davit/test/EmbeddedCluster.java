package io.davit.test;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import io.davit.registry.resource.Catalog;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.test.simulation.SimulatedServer;
import io.davit.test.simulation.Simulation;
import io.fabric8.kubernetes.client.Config;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An API server in this JVM, with the controllers that are on the class path. */
final class EmbeddedCluster extends SharedCluster {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);

    /**
     * Some clusters, including OpenShift, enable this admission plugin. Enabling it here proves that an operator has
     * the permissions it needs there.
     */
    private static final List<String> EXTRA_ADMISSION_PLUGINS = List.of("OwnerReferencesPermissionEnforcement");

    private volatile @Nullable Simulation simulation;
    private final InstantSource baseTime = this::baseInstant;
    private final OperatorClock clock;
    private final Map<String, ServiceAccountRequestLog> requestLogsByUser = new ConcurrentHashMap<>();
    private final ServiceAccountTokens tokens = new ServiceAccountTokens();
    private final RunningDavit davit;
    private final List<TestControllers> testControllers;
    private final BackgroundStart<List<TestControllers.Running>> firstControllers;
    private volatile List<TestControllers.Running> controllers = List.of();

    /** @param sharedClock the clock of another cluster, or null for one of its own */
    EmbeddedCluster(TestSettings settings, @Nullable OperatorClock sharedClock) {
        super(settings);
        clock = sharedClock == null ? new OperatorClock(baseTime.withZone(ZoneOffset.UTC)) : sharedClock;
        testControllers = ServiceLoader.load(TestControllers.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        davit = RunningDavit.start(
                clock,
                !testControllers.isEmpty(),
                options -> options.withAuthorizer(delegate -> new RecordingAuthorizer(delegate, requestLogsByUser))
                        .withRandom(() -> Objects.requireNonNullElse(simulation, Platform.SYSTEM)
                                .random()
                                .nextLong())
                        .withAuthenticators(List.of(tokens))
                        .withAdmissionPlugins(EXTRA_ADMISSION_PLUGINS, List.of()));
        firstControllers = new BackgroundStart<>("test-controllers", () -> {
            startControllers();
            return controllers;
        });
        if (testControllers.isEmpty() && sharedClock == null) {
            LOG.warn(
                    "No controllers are on the class path, so dependents and the contents of deleted namespaces are not garbage collected."
                            + " Add the dependency io.davit:davit-operator-test to get them.");
        }
    }

    @Override
    void awaitControllers() {
        firstControllers.await();
    }

    @Override
    String issueToken(String namespace, String serviceAccount) {
        return tokens.issue(namespace, serviceAccount);
    }

    @Override
    boolean tryRecordRequests(String user, ServiceAccountRequestLog requests) {
        requestLogsByUser.put(user, requests);
        return true;
    }

    @Override
    Config adminConfig() {
        return davit.config("admin");
    }

    @Override
    OperatorClock clock() {
        return clock;
    }

    /** Makes the API server take its time and its random numbers from a simulation, or from the system if that is null. */
    void follow(@Nullable Simulation next) {
        simulation = next;
    }

    private Instant baseInstant() {
        return simulation instanceof Simulation current ? current.clock().now().minus(clock.ahead()) : Instant.now();
    }

    ApiTransport transport() {
        return davit.transport();
    }

    @Override
    HttpClients httpClients() {
        return HttpClients.localAt(
                davit.url().toString(), config -> new LocalClientFactory(new TestTransport(), config));
    }

    Store store() {
        return davit.store();
    }

    Catalog catalog() {
        return davit.catalog();
    }

    /** Starts the controllers and the simulated nodes, unless they are running. */
    synchronized void startControllers() {
        if (controllers.isEmpty()) {
            controllers = startControllers(clock, httpClients());
        }
    }

    /** Starts controllers that the caller must close. */
    List<TestControllers.Running> startControllers(OperatorClock time, HttpClients http) {
        Config admin = adminConfig();
        return testControllers.stream()
                .map(each -> each.start(admin, settings().nodes(), time, davit.signer(), http.factoryFor(admin)))
                .toList();
    }

    synchronized void stopControllers() {
        controllers.forEach(TestControllers.Running::close);
        controllers = List.of();
    }

    @Override
    boolean runsPods() {
        return false;
    }

    @Override
    boolean hasControllerManager() {
        return false;
    }

    @Override
    boolean shouldAwaitNamespaceDeletion(String namespace) {
        return true;
    }

    @Override
    boolean hasGarbageCollector() {
        return !testControllers.isEmpty();
    }

    @Override
    boolean isIdle() {
        return controllers.stream().allMatch(TestControllers.Running::isIdle);
    }

    @Override
    OptionalLong revision() {
        return OptionalLong.of(davit.store().revision());
    }

    /** Removes the keys from the store: the namespace controller would list every kind, which costs as much as a whole test. */
    @Override
    void discardNamespace(String namespace) {
        Store store = davit.store();
        // Remove the namespace first, so that no new objects are admitted to it.
        deleteKey(store, "/registry/namespaces/" + namespace);
        Pattern inside = Pattern.compile(".*/" + Pattern.quote(namespace) + "/[^/]+");
        List<String> keys = store.list("/registry/", null, 0, 0).entries().stream()
                .map(Entry::key)
                .filter(inside.asMatchPredicate())
                .toList();
        if (keys.stream().anyMatch(key -> key.startsWith("/registry/services/"))) {
            client().services().inNamespace(namespace).delete(); // only the API frees addresses and ports
        }
        keys.forEach(key -> deleteKey(store, key));
    }

    private static void deleteKey(Store store, String key) {
        for (Optional<Entry> entry = store.get(key); entry.isPresent(); entry = store.get(key)) {
            store.compareAndSet(key, entry.get().modRevision(), null);
        }
    }

    @Override
    public void close() {
        firstControllers.awaitQuietly();
        stopControllers();
        davit.close();
    }

    /** A fake may send a request from a thread of a simulation, whose order must not depend on how long that takes. */
    private final class TestTransport implements ApiTransport {

        @Override
        public boolean serves(String path) {
            return transport().serves(path);
        }

        @Override
        public CompletableFuture<Response> send(Request request) {
            return simulation instanceof Simulation current && !request.isWatch()
                    ? new SimulatedServer(current, transport()).send(request)
                    : transport().send(request);
        }
    }
}
