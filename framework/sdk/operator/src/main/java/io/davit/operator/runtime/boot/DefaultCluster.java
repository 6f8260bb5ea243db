package io.davit.operator.runtime.boot;

import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.OperatorCluster;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * The cluster of the operators, the webhooks and the client beans.
 *
 * <p>Other libraries, such as Spring Cloud Kubernetes, register {@link Config} and {@link KubernetesClient} beans for
 * the cluster of the environment. Such beans apply only if no property, test or standalone server selects a cluster.
 */
public final class DefaultCluster implements OperatorCluster, AutoCloseable {

    /** The beans of {@code @OperatorTest}, of a standalone application's preview, and of its server. */
    private static final List<String> SELECTING_BEAN_NAMES =
            List.of("davitTestConfig", "davitPreviewConfig", "davitStandaloneConfig");

    private static final String OWN_CONFIG_BEAN_NAME = "davitKubernetesConfig";

    private final ConfigurableListableBeanFactory beans;
    private final OperatorProperties properties;
    private final OperatorMode mode;
    private final SingletonSupplier<Config> fromProperties = SingletonSupplier.of(this::resolve);
    private final SingletonSupplier<KubernetesClient> ownClient = SingletonSupplier.of(this::createOwnClient);
    private volatile @Nullable KubernetesClient clientToClose;

    DefaultCluster(ConfigurableListableBeanFactory beans, OperatorProperties properties, OperatorMode mode) {
        this.beans = beans;
        this.properties = properties;
        this.mode = mode;
    }

    @Override
    public KubernetesClient client() {
        return ownClient.obtain();
    }

    @Override
    public ClusterClient clusterClient() {
        return clusterClientOf(client());
    }

    @Override
    public Events events() {
        return new ApplicationEvents(
                () -> beans.getBean(Operators.class),
                beans.getBean(Environment.class).getProperty("spring.application.name", "operator"));
    }

    @Override
    public Optional<Path> dataDirectory() {
        return beans.getBeanProvider(OwnServer.class).stream().findFirst().map(OwnServer::storeHome);
    }

    /** Returns the client for the application's beans, which follows their own client unless a cluster is selected. */
    ClusterClient applicationClusterClient() {
        return clusterClientOf(isSelected(beans, isNamed()) ? client() : beans.getBean(KubernetesClient.class));
    }

    private ClusterClient clusterClientOf(KubernetesClient client) {
        return new ClusterClient(
                new ApiClient(client, beans.getBean(KubernetesJson.class), properties.requestTimeout()));
    }

    Config config() {
        return findSelectingBean(beans)
                .map(name -> beans.getBean(name, Config.class))
                .orElseGet(() -> isNamed() && !OperatorMode.testDefinesConfig(beans)
                        ? ownConfig()
                        : beans.getBean(Config.class));
    }

    /** An application may have customized Davit's bean with a post-processor. */
    private Config ownConfig() {
        return beans.containsBean(OWN_CONFIG_BEAN_NAME)
                ? beans.getBean(OWN_CONFIG_BEAN_NAME, Config.class)
                : configFromProperties();
    }

    Config configFromProperties() {
        return fromProperties.obtain();
    }

    /** @param named whether a property names a cluster */
    static boolean isSelected(ConfigurableListableBeanFactory beans, boolean named) {
        return findSelectingBean(beans).isPresent() || (named && !OperatorMode.testDefinesConfig(beans));
    }

    private static Optional<String> findSelectingBean(ConfigurableListableBeanFactory beans) {
        return SELECTING_BEAN_NAMES.stream().filter(beans::containsBean).findFirst();
    }

    boolean isNamed() {
        return properties.kubeconfig() != null || StringUtils.hasText(properties.context());
    }

    private Config resolve() {
        Path home = Path.of(System.getProperty("user.home"));
        boolean configured = properties.kubeconfig() != null || ClusterConfigs.isDiscoverable(System.getenv(), home);
        if (mode == OperatorMode.ISOLATED_TEST || (mode == OperatorMode.DISABLED && !configured)) {
            return NoCluster.placeholderConfig();
        }
        return beans.getBean(TrainingRun.class)
                .placeholderConfig()
                .orElseGet(() ->
                        ClusterConfigs.resolve(properties.kubeconfig(), properties.context(), System.getenv(), home));
    }

    private KubernetesClient createOwnClient() {
        KubernetesClient client = beans.getBean(ClientFactory.class)
                .createClient(mode == OperatorMode.ISOLATED_TEST ? NoCluster.placeholderConfig() : config());
        clientToClose = client;
        return client;
    }

    @Override
    public void close() {
        if (clientToClose instanceof KubernetesClient client) {
            client.close();
        }
    }
}
