package io.davit.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;

/** An application, with the administrator's client for its port. */
final class RunningShop implements AutoCloseable {

    final ConfigurableApplicationContext context;
    final KubernetesClient admin;

    RunningShop(ConfigurableApplicationContext context) {
        this.context = context;
        this.admin = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.fromKubeconfig(
                                context.getBean(DavitServer.class).kubeconfig().text()))
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    void createDatabase(String version, String namespace, String name, Map<String, Object> spec) {
        admin.raw(
                "/apis/example.com/%s/namespaces/%s/databases".formatted(version, namespace),
                "POST",
                Map.of(
                        "apiVersion",
                        "example.com/" + version,
                        "kind",
                        "Database",
                        "metadata",
                        Map.of("name", name),
                        "spec",
                        spec));
    }

    JsonNode get(String path) {
        return Json.parse(Objects.requireNonNullElse(admin.raw(path), "null"));
    }

    void awaitReconciledBy(String release, String namespace, String name) {
        eventually(() -> assertThat(get("/api/v1/namespaces/%s/configmaps/%s".formatted(namespace, name))
                        .at("/data/release")
                        .asString(""))
                .isEqualTo(release));
    }

    /** Returns the status of an Actuator probe. */
    String probe(String group) {
        return Objects.requireNonNull(context.getBean(HealthEndpoint.class).healthForPath(group))
                .getStatus()
                .getCode();
    }

    static void eventually(ThrowingRunnable assertion) {
        Await.atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }

    @Override
    public void close() {
        admin.close();
        context.close();
    }
}
