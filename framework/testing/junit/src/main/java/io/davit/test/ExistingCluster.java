package io.davit.test;

import io.davit.operator.runtime.kubeconfig.KubeconfigFiles;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/** The existing cluster of a kubeconfig's current context. Only what the tests created is removed afterwards. */
final class ExistingCluster extends SharedCluster {

    private static final ListOptions LIMIT_ONE =
            new ListOptionsBuilder().withLimit(1L).build();

    private final Config config;
    private final boolean runsPods;

    /**
     * @throws IllegalStateException if the cluster is unreachable
     */
    ExistingCluster(Path kubeconfig, TestSettings settings) {
        super(settings);
        this.config = KubeconfigFiles.read(List.of(kubeconfig))
                .resolveContext(null, "", Clock.systemUTC())
                .toFabric8Config(unused -> {});
        try {
            this.runsPods = !client().nodes().list(LIMIT_ONE).getItems().isEmpty();
        } catch (KubernetesClientException e) {
            client().close();
            throw new IllegalStateException(
                    "the cluster %s of %s cannot be used".formatted(config.getMasterUrl(), kubeconfig), e);
        }
    }

    @Override
    Config adminConfig() {
        return config;
    }

    /** Returns whether the cluster can run pods. An API server without nodes, such as {@code davit up}, cannot. */
    @Override
    boolean runsPods() {
        return runsPods;
    }

    @Override
    public void close() {
        crds().uninstall(client());
    }
}
