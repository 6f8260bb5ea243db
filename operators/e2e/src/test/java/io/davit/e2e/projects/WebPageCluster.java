package io.davit.e2e.projects;

import io.davit.e2e.Terminal;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The cluster that a terminal's KUBECONFIG names, with an operator for web pages. */
final class WebPageCluster implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 120;

    private final Terminal terminal;
    private final KubernetesClient client;

    WebPageCluster(Terminal terminal) {
        this.terminal = terminal;
        Config config =
                Config.fromKubeconfig(Path.of(terminal.getEnv("KUBECONFIG")).toFile());
        this.client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(config)
                        .withRequestTimeout(TIMEOUT_SECONDS * 1000)
                        .build())
                .build();
    }

    void apply(Path manifest) throws IOException, InterruptedException {
        terminal.run("kubectl apply -f " + manifest);
    }

    /** Applies a file with the definition of web pages, and waits until there can be some. */
    void installCrd(Path crd) throws IOException, InterruptedException {
        apply(crd);
        client.resources(CustomResourceDefinition.class)
                .withName("webpages.example.com")
                .waitUntilCondition(WebPageCluster::isEstablished, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Waits until the operator has given the page this text. */
    void awaitPage(String html) {
        client.resources(ConfigMap.class)
                .withName("hello")
                .waitUntilCondition(
                        it -> it != null && html.equals(it.getData().get("index.html")),
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    /** Deletes the page, and waits until nothing is left of what the operator made for it. */
    void deletePage() {
        client.genericKubernetesResources("example.com/v1", "WebPage")
                .withName("hello")
                .delete();
        for (Class<? extends HasMetadata> kind : List.of(ConfigMap.class, Deployment.class, Service.class)) {
            client.resources(kind)
                    .withName("hello")
                    .waitUntilCondition(Objects::isNull, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static boolean isEstablished(CustomResourceDefinition crd) {
        return crd != null
                && crd.getStatus() != null
                && crd.getStatus().getConditions() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals("Established")
                                && each.getStatus().equals("True"));
    }

    @Override
    public void close() {
        client.close();
    }
}
