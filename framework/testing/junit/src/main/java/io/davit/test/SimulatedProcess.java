package io.davit.test;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.HomeCluster;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.JosdkCustomizers;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.connection.Connections;
import io.davit.operator.runtime.connection.HttpClients;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.test.fault.FaultInjector;
import io.davit.test.fault.FaultPlan;
import io.davit.test.fault.ForbiddenNamespaces;
import io.davit.test.fault.HttpEndpoint;
import io.davit.test.fault.LeaseOutage;
import io.davit.test.fault.RenamedNamespace;
import io.davit.test.fault.RunObserver;
import io.davit.test.lifecycle.Testbed;
import io.davit.test.simulation.SimulatedNetwork;
import io.davit.test.simulation.Simulation;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResourceFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** A process of the operator whose threads are those of a simulation. */
final class SimulatedProcess implements AutoCloseable {

    static final String LEASE_NAME = "operator";

    /** The renew deadline is longer than any jump of the clock, because each would otherwise end the leadership. */
    static final LeaseTimes LEASE_TIMES =
            new LeaseTimes(Duration.ofHours(3), Duration.ofHours(2), Duration.ofSeconds(10));

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Simulation simulation;
    private final ApplicationUnderFaults application;
    private final String namespace;
    private final Testbed.Interceptor interceptor;
    private final FaultInjector faults;
    private final HttpClients clients;
    private final OperatorProxies proxies;
    private final Deque<Runnable> closeActions = new ArrayDeque<>();
    private @Nullable Operators operators;
    private volatile boolean leaseReachable = true;

    SimulatedProcess(
            SimulatedCluster cluster,
            ApplicationUnderFaults application,
            String namespace,
            Set<String> forbiddenNamespaces,
            Testbed.Interceptor interceptor) {
        this.simulation = cluster.simulation();
        this.application = application;
        this.namespace = namespace;
        this.interceptor = interceptor;
        this.faults = new FaultInjector(
                application
                        .server()
                        .over(new LeaseOutage(
                                new ForbiddenNamespaces(cluster.server(), forbiddenNamespaces), () -> !leaseReachable)),
                namespace,
                FaultPlan.decidedBy(interceptor::beforeWrite),
                new RunObserver() {});
        this.clients = clientsOf(faults);
        this.proxies = new OperatorProxies(call -> {
            if (faults.hasCrashed()) {
                throw new NotLeadingException();
            }
            return interceptor.call(call);
        });
    }

    private HttpClients clientsOf(ApiTransport server) {
        SimulatedNetwork network = new SimulatedNetwork(simulation, server, request -> {
            if (!request.method().equals("GET")
                    && !request.path().contains("/leases")
                    && !request.path().contains("/events")) {
                interceptor.onSend(request.method() + " " + request.path());
            }
        });
        return config -> new LocalClientFactory(network, config).withoutRetries();
    }

    /** Starts the application's context. Its operators start when the simulation runs. */
    void startApplication() {
        HttpEndpoint endpoint = new HttpEndpoint(faults);
        closeActions.push(endpoint::close);
        ConfigurableApplicationContext context = application
                .processPool()
                .takeNew()
                .start(new ProcessEnvironment(
                        application,
                        namespace,
                        endpoint.url(),
                        endpoint.token(),
                        clients,
                        faults::call,
                        simulation.clock(),
                        proxies,
                        List.of()));
        closeActions.push(() -> PreparedProcess.close(context));
        operators = context.getBean(Operators.class);
    }

    /** Starts one operator, with a Lease and several workers. */
    void start(Testbed.Program program, Set<String> namespaces, SimulatedTargets targets) {
        Settings.Lease lease = new Settings.Lease(
                namespace,
                LEASE_NAME,
                simulation.randomUuid(),
                LEASE_TIMES,
                program.sharded() ? Settings.LeaseUse.SHARDING : Settings.LeaseUse.ELECTION);
        start(program, namespaces, targets, "simulation", Optional.of(lease), clients);
    }

    /** Starts the only replica of the second installation. */
    void startSecondInstallation(Testbed.Program program, SimulatedTargets targets) {
        HttpClients home = clientsOf(new RenamedNamespace(faults, Testbed.NAMESAKE_NAMESPACE, namespace));
        start(
                program,
                new TreeSet<>(List.of(namespace, Testbed.STAGING_NAMESPACE)),
                targets,
                Testbed.SECOND_INSTALLATION,
                Optional.empty(),
                home);
    }

    private void start(
            Testbed.Program program,
            Set<String> namespaces,
            SimulatedTargets targets,
            String installation,
            Optional<Settings.Lease> lease,
            HttpClients home) {
        Config config =
                new ConfigBuilder(application.config()).withNamespace(namespace).build();
        Settings settings = new Settings(
                namespaces,
                4,
                Settings.defaultMaxConcurrentCalls(4),
                TIMEOUT,
                TIMEOUT,
                Duration.ofMillis(10),
                new Settings.Retry(Duration.ofMillis(250), Duration.ofSeconds(1), 2),
                lease,
                ControllerTokens.NONE,
                program.pacing().get(),
                Duration.ZERO,
                "",
                "");
        Object bean = proxies.postProcessAfterInitialization(program.operator().apply(simulation), "operator");
        List<Target> remote =
                targets.reachedOver(faults, installation, network -> newClient(config, clientsOf(network)));
        OperatorBeans beans = new OperatorBeans(
                Map.of(program.plan().get(), bean),
                List.of(),
                List.of(),
                DependentResourceFactory.DEFAULT,
                JosdkCustomizers.NONE,
                faults::call,
                new ObjectSettings(HomeCluster.DEFAULT, () -> remote, null));
        Supplier<OperatorCluster> connect = () -> new OperatorCluster(
                "default",
                newClient(config, home),
                application.json(),
                settings,
                simulation.clock(),
                Telemetry.none(),
                beans);
        operators = new Operators(Map.of("default", connect), simulation.clock(), () -> {});
        operators.start();
    }

    private KubernetesClient newClient(Config config, HttpClients http) {
        return Connections.clientBuilder(config, application.json(), http.factoryFor(config))
                .build();
    }

    void setLeaseReachable(boolean reachable) {
        leaseReachable = reachable;
    }

    Operators operators() {
        return Objects.requireNonNull(operators);
    }

    FaultInjector faults() {
        return faults;
    }

    @Override
    public void close() {
        try {
            if (operators != null) {
                simulation.run("stop the operator", TIMEOUT, () -> {
                    faults.closeAfterCrash();
                    operators().stop();
                });
            }
        } finally {
            closeActions.forEach(Runnable::run);
            faults.close();
        }
    }
}
