package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.ServerInternals;
import io.davit.apiserver.security.StaticToken;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.WatchStream;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LocalClientFactoryTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    /** Nothing listens here: a request that succeeds with this address has not used the network. */
    private static final String UNREACHABLE_URL = "https://127.0.0.1:1";

    private static final KubernetesJson KUBERNETES_JSON = new KubernetesJson();

    private static DavitServer server;

    @BeforeAll
    static void start(@TempDir Path directory) {
        Keyring keyring = Keyring.in(directory, HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(MemoryStore.create(), keyring)
                .withPort(0)
                .withTokens(List.of(
                        new StaticToken("admin", new Caller("admin", "", List.of("system:masters"), Map.of())),
                        new StaticToken("guest", new Caller("guest", "", List.of(), Map.of())))));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void writesAndReadsWithoutAConnection() {
        try (KubernetesClient client = newClient(UNREACHABLE_URL, "admin")) {
            client.resource(configMap("plain", "größe")).create();
            client.configMaps()
                    .withName("plain")
                    .edit(configMap -> configMap.edit().addToData("b", "2").build());

            assertThat(client.configMaps().withName("plain").get().getData()).isEqualTo(Map.of("a", "größe", "b", "2"));
            client.configMaps().withName("plain").delete();
            assertThat(client.configMaps().withName("plain").get()).isNull();
        }
    }

    @Test
    void readsAChunkedList() {
        try (KubernetesClient client = newClient(UNREACHABLE_URL, "admin")) {
            String value = "x".repeat(200_000);
            for (int i = 0; i < 10; i++) {
                client.resource(configMap("large-" + i, value)
                                .edit()
                                .editMetadata()
                                .addToLabels("large", "")
                                .endMetadata()
                                .build())
                        .create();
            }

            assertThat(client.configMaps().withLabel("large").list().getItems())
                    .hasSize(10)
                    .allMatch(each -> value.equals(each.getData().get("a")));
        }
    }

    @Test
    void returnsSameErrorCodesAsRemoteClient() {
        assertThat(createErrorCode("unknown", configMap("refused", ""))).isEqualTo(401);
        assertThat(createErrorCode("guest", configMap("refused", ""))).isEqualTo(403);
        assertThat(createErrorCode("admin", configMap("No Name", ""))).isEqualTo(422);
        assertThat(createErrorCode("admin", configMap("huge", "x".repeat(4 << 20))))
                .isEqualTo(413);
    }

    @Test
    void streamsWatchEventsUntilClientCloses() throws IOException {
        KubernetesClient client = newClient(UNREACHABLE_URL, "admin");
        ApiClient api = new ApiClient(client, KUBERNETES_JSON, Duration.ofSeconds(30));
        String path = CONFIG_MAPS_PATH + "?fieldSelector=metadata.name%3Dwatched";
        String now = api.list(path, ConfigMap.class).resourceVersion();

        try (WatchStream<ConfigMap> events = api.watch(path, ConfigMap.class, now, Duration.ofMinutes(5))) {
            client.resource(configMap("watched", "1")).create();
            client.resource(configMap("watched", "2"))
                    .fieldManager("applier")
                    .forceConflicts()
                    .serverSideApply();

            assertThat(nextUpserted(events).getMetadata().getManagedFields())
                    .as("the fields of an update are skipped")
                    .extracting(ManagedFieldsEntry::getFieldsV1)
                    .containsOnlyNulls();
            assertThat(nextUpserted(events).getMetadata().getManagedFields())
                    .filteredOn(entry -> entry.getManager().equals("applier"))
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.getFieldsV1().getAdditionalProperties())
                            .containsKey("f:data"));
            int open = openWatchCount();

            client.close();

            assertThatThrownBy(events::next).isInstanceOf(IOException.class);
            assertThat(openWatchCount()).isLessThan(open);
        }
    }

    @Test
    void usesTheNetworkForWebSockets() {
        try (KubernetesClient client = newClient(server.url().toString(), "admin")) {
            client.resource(configMap("informed", "1")).create();
            var changed = client.configMaps()
                    .withName("informed")
                    .informOnCondition(configMaps ->
                            configMaps.stream().anyMatch(each -> each.getData().containsValue("2")));

            client.resource(configMap("informed", "2")).update();

            assertThat(changed).succeedsWithin(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void usesTheNetworkForProxiedRequests() {
        try (KubernetesClient connected = newClient(server.url().toString(), "admin");
                KubernetesClient cutOff = newClient(UNREACHABLE_URL, "admin")) {
            String log = "/api/v1/namespaces/default/pods/none/log";

            assertThat(connected.raw(log)).as("not found").isNull();
            assertThatThrownBy(() -> cutOff.raw(log)).rootCause().hasMessageContaining("refused");
        }
    }

    private static ConfigMap nextUpserted(WatchStream<ConfigMap> events) throws IOException {
        return ((WatchStream.Upserted<ConfigMap>) Objects.requireNonNull(events.next())).object();
    }

    private static int openWatchCount() {
        try (KubernetesClient client = newClient(UNREACHABLE_URL, "admin")) {
            return (int) client.raw("/metrics")
                    .lines()
                    .filter(line -> line.startsWith("apiserver_longrunning_requests") && line.contains("configmaps"))
                    .filter(line -> line.contains("WATCH"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    private static int createErrorCode(String token, ConfigMap map) {
        try (KubernetesClient client = newClient(UNREACHABLE_URL, token)) {
            client.resource(map).create();
            return 0;
        } catch (KubernetesClientException e) {
            return e.getCode();
        }
    }

    private static ConfigMap configMap(String name, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .addToData("a", value)
                .build();
    }

    private static KubernetesClient newClient(String address, String token) {
        String authority = Pem.certificates(List.of(server.options().keyring().authority()));
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(address)
                .withCaCertData(Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(token)
                .withNamespace("default")
                .withRequestRetryBackoffLimit(0)
                .build();
        return Connections.clientBuilder(
                        config,
                        KUBERNETES_JSON,
                        new LocalClientFactory(ServerInternals.of(server).localCalls(), config))
                .build();
    }
}
