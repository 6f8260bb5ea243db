package io.davit.operator.runtime.boot;

import io.davit.model.proxy.EnvironmentProxy;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.reconcile.placement.Target;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.DigestUtils;

/**
 * The targets in the properties and in the target directory. Their kubeconfigs are read only to connect, so that a missing
 * one prevents no start.
 */
final class ConfiguredTargets implements TargetSource {

    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredTargets.class);

    private final TargetProperties properties;
    private final ConfigurableEnvironment environment;
    private final TargetKubeconfigs kubeconfigs = new TargetKubeconfigs();
    private volatile Map<String, TargetDefinition> definitions;
    private volatile String lastWarning = "";

    ConfiguredTargets(TargetProperties properties, ConfigurableEnvironment environment) {
        this.properties = properties;
        this.environment = environment;
        Map<String, TargetDefinition> configured = new TreeMap<>();
        properties.targets().forEach((name, cluster) -> configured.put(name, new TargetDefinition.Valid(cluster)));
        this.definitions = configured;
    }

    @Override
    public List<Target> targets(Function<Config, KubernetesClient> clients) {
        if (properties.targetDirectory().path() instanceof Path directory) {
            read(directory);
        }
        return definitions.entrySet().stream()
                .map(each -> switch (each.getValue()) {
                    case TargetDefinition.Valid(TargetProperties.Cluster cluster) ->
                        toTarget(each.getKey(), cluster, clients);
                    case TargetDefinition.Invalid(String reason) -> toUnavailableTarget(each.getKey(), reason);
                })
                .toList();
    }

    /** A directory that cannot be read removes no target. */
    private void read(Path directory) {
        try {
            TargetDirectory.Contents contents = new TargetDirectory(
                            directory,
                            properties.targets(),
                            properties.targetDirectory().namespacePrefix())
                    .read();
            definitions = contents.targets();
            kubeconfigs.retain(contents.targets().keySet());
            warnOnce(
                    contents.ignoredFiles().isEmpty()
                            ? ""
                            : "These files in %s are ignored, because a target needs a file NAME.kubeconfig: %s"
                                    .formatted(directory, String.join(", ", contents.ignoredFiles())));
        } catch (IOException e) {
            warnOnce("The targets stay as they are, because the directory %s cannot be read: %s"
                    .formatted(directory, e));
        }
    }

    private void warnOnce(String warning) {
        if (!warning.isEmpty() && !warning.equals(lastWarning)) {
            LOG.warn("{}", warning);
        }
        lastWarning = warning;
    }

    private Target toUnavailableTarget(String name, String reason) {
        return new Target(
                new Location.InTarget(name, properties.installation(), Set.of(), ""),
                () -> {
                    throw new IllegalStateException(reason);
                },
                () -> {
                    throw new IllegalStateException(reason);
                },
                true);
    }

    private Target toTarget(String name, TargetProperties.Cluster cluster, Function<Config, KubernetesClient> clients) {
        Path kubeconfig = cluster.kubeconfig();
        Supplier<String> version = () -> {
            requireSelectedIfTesting(name, kubeconfig);
            Path file = kubeconfig == null ? Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_CA_CRT_PATH) : kubeconfig;
            return String.join(" ", file.toString(), cluster.context(), DigestUtils.md5DigestAsHex(readBytes(file)));
        };
        return new Target(
                new Location.InTarget(name, properties.installation(), cluster.namespaces(), cluster.namespacePrefix()),
                () -> {
                    requireSelectedIfTesting(name, kubeconfig);
                    Config config = kubeconfig == null
                            ? serviceAccountConfig()
                            : withEnvironmentProxy(
                                    kubeconfigs.load(name, version.get(), kubeconfig, cluster.context()));
                    // The reconciliation is retried instead, which uses no worker meanwhile.
                    config.setRequestRetryBackoffLimit(1);
                    return clients.apply(config);
                },
                version,
                true);
    }

    /** As with kubectl, a {@code proxy-url} in the kubeconfig takes precedence. */
    private static Config withEnvironmentProxy(Config config) {
        if (config.getHttpsProxy() == null) {
            EnvironmentProxy.SYSTEM
                    .proxyUrlFor(URI.create(config.getMasterUrl()))
                    .ifPresent(proxy -> {
                        config.setHttpProxy(proxy);
                        config.setHttpsProxy(proxy);
                    });
        }
        return config;
    }

    /** The application's files and variables may name a production cluster. */
    private void requireSelectedIfTesting(String name, @Nullable Path kubeconfig) {
        boolean fromProperties = properties.targets().get(name) instanceof TargetProperties.Cluster cluster
                && Objects.equals(cluster.kubeconfig(), kubeconfig);
        String property = fromProperties
                ? "davit.operator.targets." + name + ".kubeconfig"
                : "davit.operator.target-directory.path";
        if (OperatorMode.isTest(environment)
                && !OperatorMode.testProperties(environment)
                        .bind(property, String.class)
                        .isBound()) {
            throw new IllegalStateException(
                    "a test does not connect to it; use @OperatorTest, or set %s in the test's properties"
                            .formatted(property));
        }
    }

    /** fabric8's own discovery would prefer a kubeconfig, which may be that of the resources' cluster. */
    private static Config serviceAccountConfig() {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null) {
            throw new IllegalStateException("it has in-cluster=true, but the application does not run in a pod");
        }
        Config config = Config.empty();
        config.setMasterUrl("https://%s:%s/"
                .formatted(host.contains(":") ? "[" + host + "]" : host, System.getenv("KUBERNETES_SERVICE_PORT")));
        config.setCaCertFile(Config.KUBERNETES_SERVICE_ACCOUNT_CA_CRT_PATH);
        config.setOauthTokenProvider(() -> new String(
                        readBytes(Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH)), StandardCharsets.UTF_8)
                .strip());
        return config;
    }

    private static byte[] readBytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalStateException("the file %s cannot be read".formatted(file));
        }
    }
}
