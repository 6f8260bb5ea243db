package io.davit.apiserver.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.Registry;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ClusterAuthenticationTrustTest {

    private static final String CONFIG_MAP_STORAGE_KEY =
            "/registry/configmaps/kube-system/extension-apiserver-authentication";

    private final Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());

    @Test
    void publishesSeparateClientAndFrontProxyCas() throws Exception {
        try (MemoryStore store = MemoryStore.create()) {
            JsonNode data = startServerAndReadConfigMap(keyring, store);

            assertThat(parseFirstCertificate(data, "client-ca-file")).isEqualTo(keyring.authority());
            X509Certificate proxies = parseFirstCertificate(data, "requestheader-client-ca-file");
            assertThat(proxies.getPublicKey()).isNotEqualTo(keyring.authority().getPublicKey());
            assertThat(proxies.getBasicConstraints()).isNotNegative();
            assertThat(data.path("requestheader-allowed-names").asString()).isEqualTo("[\"front-proxy-client\"]");
        }
    }

    @Test
    void updatesOnlyWhenTheClientCaChanges() throws Exception {
        try (MemoryStore store = MemoryStore.create()) {
            JsonNode first = startServerAndReadConfigMap(keyring, store);
            long written = store.get(CONFIG_MAP_STORAGE_KEY).orElseThrow().modRevision();
            assertThat(startServerAndReadConfigMap(keyring, store)).isEqualTo(first);
            assertThat(store.get(CONFIG_MAP_STORAGE_KEY).orElseThrow().modRevision())
                    .isEqualTo(written);

            Keyring other = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
            JsonNode now = startServerAndReadConfigMap(other, store);
            assertThat(parseFirstCertificate(now, "client-ca-file")).isEqualTo(other.authority());
            assertThat(parseFirstCertificate(now, "requestheader-client-ca-file"))
                    .isEqualTo(other.frontProxy().authority());
        }
    }

    @Test
    void publishesTrustedProxiesOnlyWhileConfigured() throws Exception {
        X509Certificate proxies = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC())
                .authority();
        TrustedProxies trusted = new TrustedProxies(
                List.of(proxies), List.of(), List.of("X-User"), List.of(), List.of("X-Group"), List.of());
        try (MemoryStore store = MemoryStore.create();
                Registry registry = Registry.open(store, Clock.systemUTC())) {
            X509Certificate frontProxy = keyring.frontProxy().authority();
            ClusterAuthenticationTrust.publish(registry, keyring.authority(), frontProxy, trusted);
            JsonNode data = Json.parse(
                            store.get(CONFIG_MAP_STORAGE_KEY).orElseThrow().value())
                    .path("data");
            assertThat(parseCertificates(data, "requestheader-client-ca-file")).containsExactly(proxies, frontProxy);
            assertThat(data.path("requestheader-username-headers").asString()).isEqualTo("[\"X-User\"]");
            assertThat(data.path("requestheader-allowed-names").asString()).isEqualTo("[]");

            ClusterAuthenticationTrust.publish(registry, keyring.authority(), frontProxy, null);
            data = Json.parse(store.get(CONFIG_MAP_STORAGE_KEY).orElseThrow().value())
                    .path("data");
            assertThat(parseCertificates(data, "requestheader-client-ca-file")).containsExactly(frontProxy);
        }
    }

    private static JsonNode startServerAndReadConfigMap(Keyring keyring, MemoryStore store) {
        try (DavitServer server = DavitServer.start(DavitServerOptions.of(store, keyring))) {
            assertThat(server.port()).isPositive();
            return Json.parse(store.get(CONFIG_MAP_STORAGE_KEY).orElseThrow().value())
                    .path("data");
        }
    }

    private static X509Certificate parseFirstCertificate(JsonNode data, String key) throws Exception {
        return parseCertificates(data, key).getFirst();
    }

    private static List<X509Certificate> parseCertificates(JsonNode data, String key) throws Exception {
        return Pem.certificates(data.path(key).asString("").getBytes(StandardCharsets.UTF_8));
    }
}
