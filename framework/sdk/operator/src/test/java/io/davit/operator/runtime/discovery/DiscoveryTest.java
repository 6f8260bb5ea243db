package io.davit.operator.runtime.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiscoveryTest {

    private static final String AGGREGATED_DISCOVERY_JSON = """
            {"kind": "APIGroupDiscoveryList", "items": [{"versions": [{"version": "v1", "resources": [{"resource": "pods"}]}]}]}""";

    @Test
    void readsV2beta1AggregatedDiscovery() throws IOException {
        assertThat(discover("v2beta1").resources()).map(ServerResource::plural).containsExactly("pods");
    }

    @Test
    void rejectsServerWithoutAggregatedDiscovery() {
        assertThatThrownBy(() -> discover("none")).hasMessageContaining("Kubernetes 1.29 or later");
    }

    /** From a server that has aggregated discovery in this version only. */
    private static Discovery discover(String version) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            boolean accepted = exchange.getRequestHeaders().getFirst("Accept").contains(";v=" + version + ";");
            byte[] body = (accepted ? AGGREGATED_DISCOVERY_JSON : "{\"kind\": \"APIGroupList\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        Config config = Config.empty();
        config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            return Discovery.read(new ApiClient(client, new KubernetesJson(), Duration.ofSeconds(30))::read);
        } finally {
            server.stop(0);
        }
    }
}
