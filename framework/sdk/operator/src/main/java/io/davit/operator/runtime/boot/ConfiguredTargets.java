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
import java.util.function.Function;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.DigestUtils;

/** The targets in the properties. Their files are read only to connect, so that a missing one prevents no start. */
record ConfiguredTargets(TargetProperties properties, ConfigurableEnvironment environment) implements TargetSource {

    @Override
    public List<Target> targets(Function<Config, KubernetesClient> clients) {
        return properties.targets().entrySet().stream()
                .map(each -> toTarget(each.getKey(), each.getValue(), clients))
                .toList();
    }

    private Target toTarget(String name, TargetProperties.Cluster cluster, Function<Config, KubernetesClient> clients) {
        Path kubeconfig = cluster.kubeconfig();
        return new Target(
                new Location.InTarget(name, properties.installation(), cluster.namespaces(), cluster.namespacePrefix()),
                () -> {
                    requireSelectedIfTesting(name);
                    Config config = kubeconfig == null
                            ? serviceAccountConfig()
                            : withEnvironmentProxy(ClusterConfigs.fromKubeconfig(kubeconfig, cluster.context()));
                    // The reconciliation is retried instead, which uses no worker meanwhile.
                    config.setRequestRetryBackoffLimit(1);
                    return clients.apply(config);
                },
                () -> {
                    requireSelectedIfTesting(name);
                    return DigestUtils.md5DigestAsHex(read(
                            kubeconfig == null ? Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_CA_CRT_PATH) : kubeconfig));
                },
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
    private void requireSelectedIfTesting(String name) {
        String property = "davit.operator.targets." + name + ".kubeconfig";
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
        config.setOauthTokenProvider(
                () -> new String(read(Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH)), StandardCharsets.UTF_8)
                        .strip());
        return config;
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalStateException("the file %s cannot be read".formatted(file));
        }
    }
}
