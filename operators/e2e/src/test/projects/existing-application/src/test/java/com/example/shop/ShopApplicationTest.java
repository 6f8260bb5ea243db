package com.example.shop;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"spring.main.cloud-platform=kubernetes", "management.server.port=0"})
class ShopApplicationTest {

    @Value("${local.management.port}")
    private int port;

    @Test
    void usesNoCluster(@Autowired KubernetesClient client) {
        assertThatThrownBy(client.namespaces()::list).hasStackTraceContaining("no cluster is selected");
    }

    @Test
    void onlyTheChartsProbesNeedNoCredentials() throws IOException {
        String manifests = Files.readString(Path.of("target/davit/manifests/operator.yaml"));
        for (String probe : List.of("/manage/health/liveness", "/manage/health/readiness")) {
            assertThat(manifests).contains(probe, "containerPort: 9090");
            assertThat(status(probe)).isEqualTo(200);
        }
        assertThat(status("/manage/health")).isEqualTo(401);
        assertThat(status("/products/liveness")).isEqualTo(401);
    }

    private int status(String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode();
    }
}
