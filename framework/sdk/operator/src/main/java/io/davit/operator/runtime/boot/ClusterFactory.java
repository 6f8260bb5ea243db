package io.davit.operator.runtime.boot;

import io.davit.operator.HomeCluster;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.cluster.ControllerTokens;
import io.davit.operator.runtime.cluster.MissingKinds;
import io.davit.operator.runtime.cluster.OperatorBeans;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.davit.operator.runtime.cluster.Settings;
import io.davit.operator.runtime.leaderelection.LeaseTimes;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.startup.ObjectSettings;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Connects the application's operators to its clusters. */
record ClusterFactory(
        OperatorProperties properties,
        WatchedNamespaces namespaces,
        ClientFactory clientFactory,
        KubernetesJson kubernetesJson,
        OperatorClock clock,
        Telemetry telemetry,
        OperatorBeans operatorBeans,
        Optional<OwnServer> ownServer,
        String applicationName) {

    /** Returns one supplier per cluster. Each call opens a new connection. */
    Map<String, Supplier<OperatorCluster>> clusterConnectors(Supplier<Config> config) {
        if (operatorBeans.isEmpty()) {
            return Map.of();
        }
        Map<String, Supplier<OperatorCluster>> clusters = new TreeMap<>();
        clusterConfigs(config)
                .forEach((name, each) -> clusters.put(
                        name,
                        () -> connect(name, each, properties.clusters().isEmpty() ? telemetry : telemetry.of(name))));
        return clusters;
    }

    int clusterCount() {
        return operatorBeans.isEmpty() ? 0 : Math.max(1, properties.clusters().size());
    }

    /** Returns the client configuration of each cluster by its name. */
    Map<String, Config> clusterConfigs(Supplier<Config> defaultConfig) {
        Map<String, Config> configs = new TreeMap<>();
        properties
                .clusters()
                .forEach((name, cluster) ->
                        configs.put(name, ClusterConfigs.fromKubeconfig(cluster.kubeconfig(), cluster.context())));
        return configs.isEmpty() ? Map.of(HomeCluster.DEFAULT.name(), defaultConfig.get()) : configs;
    }

    private OperatorCluster connect(String name, Config config, Telemetry clusterTelemetry) {
        clock.platform()
                .newThread(Platform.ThreadType.DAEMON, "json-prefetch", this::warmUpSerializers)
                .start();
        KubernetesClient client = clientFactory.createClient(config);
        try {
            return new OperatorCluster(
                    name,
                    client,
                    kubernetesJson,
                    buildSettings(client),
                    clock,
                    clusterTelemetry,
                    operatorBeans.withObjectSettings(objectSettingsFor(name)),
                    ownServer.map(OwnServer::lastRewind).orElse(() -> ""),
                    plan -> requireKinds(plan, client));
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    private static void requireKinds(OperatorPlan plan, KubernetesClient client) {
        try {
            List<String> missing = MissingKinds.find(List.of(plan), client);
            if (!missing.isEmpty()) {
                throw new IllegalStateException("%s does not serve %s; install the CRDs"
                        .formatted(client.getMasterUrl(), String.join(", ", missing)));
            }
        } catch (KubernetesClientException e) {
            throw new IllegalStateException("a request to %s failed".formatted(client.getMasterUrl()), e);
        }
    }

    /** Each of several clusters is an installation of its own, because their resources can have the same names. */
    ObjectSettings objectSettingsFor(String cluster) {
        ObjectSettings settings = operatorBeans.objectSettings();
        return properties.clusters().isEmpty()
                ? settings
                : new ObjectSettings(
                        new HomeCluster(cluster),
                        () -> settings.targets().get().stream()
                                .map(target -> target.usedFrom(cluster))
                                .toList(),
                        settings.commonMetadata());
    }

    private void warmUpSerializers() {
        operatorBeans.operators().keySet().stream()
                .flatMap(MissingKinds::requiredKinds)
                .distinct()
                .forEach(kubernetesJson::warmUp);
        kubernetesJson.warmUp(Lease.class);
    }

    private Settings buildSettings(KubernetesClient client) {
        OperatorProperties.Retry retry = properties.retry();
        return new Settings(
                namespaces.names(),
                properties.maxConcurrentReconciles(),
                Objects.requireNonNullElse(
                        properties.maxConcurrentCalls(),
                        Settings.defaultMaxConcurrentCalls(properties.maxConcurrentReconciles())),
                properties.cacheSyncTimeout(),
                properties.requestTimeout(),
                properties.shutdownTimeout(),
                new Settings.Retry(retry.initialInterval(), retry.maxInterval(), retry.multiplier()),
                leaseSettings(client),
                ControllerTokens.NONE,
                properties.pacing(),
                properties.readyMessageDelay(),
                properties.state().keySecret(),
                properties.namespaceSelector());
    }

    private Optional<Settings.Lease> leaseSettings(KubernetesClient client) {
        OperatorProperties.LeaderElection election = properties.leaderElection();
        String host = Objects.requireNonNullElse(System.getenv("HOSTNAME"), applicationName);
        return leaseUse()
                .map(use -> new Settings.Lease(
                        Objects.requireNonNullElse(
                                election.leaseNamespace(),
                                Objects.requireNonNullElse(client.getNamespace(), "default")),
                        Objects.requireNonNullElse(election.leaseName(), applicationName),
                        host + "_" + clock.platform().randomUuid(),
                        new LeaseTimes(election.leaseDuration(), election.renewDeadline(), election.retryPeriod()),
                        use));
    }

    private Optional<Settings.LeaseUse> leaseUse() {
        Settings.LeaseUse held =
                properties.sharding().enabled() ? Settings.LeaseUse.SHARDING : Settings.LeaseUse.ELECTION;
        if (properties.leaderElection().enabled() instanceof Boolean enabled) {
            return enabled ? Optional.of(held) : Optional.empty();
        }
        if (ownServer.isPresent()) {
            return ownServer.get().sharedStore() || properties.sharding().enabled()
                    ? Optional.of(held)
                    : Optional.empty();
        }
        boolean inPod = System.getenv("KUBERNETES_SERVICE_HOST") != null;
        return Optional.of(inPod || properties.sharding().enabled() ? held : Settings.LeaseUse.STANDBY);
    }
}
