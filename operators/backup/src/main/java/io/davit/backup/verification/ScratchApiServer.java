package io.davit.backup.verification;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.KubernetesClients;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A temporary in-process API server with in-memory storage, on a loopback port.
 *
 * <p>It skips admission that depends on a live cluster: webhooks, policies, quotas, limit ranges and mutating plugins.
 */
final class ScratchApiServer implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> DISABLED_PLUGINS = List.of(
            "DefaultIngressClass",
            "DefaultStorageClass",
            "DefaultTolerationSeconds",
            "LimitRanger",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionWebhook",
            "NodeRestriction",
            "PersistentVolumeClaimResize",
            "PodSecurity",
            "PodTopologyLabels",
            "Priority",
            "ResourceQuota",
            "RuntimeClass",
            "StorageObjectInUseProtection",
            "TaintNodesByCondition",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionWebhook");

    private final Store store = MemoryStore.create();
    private final DavitServer server;
    private final KubernetesClient client;
    private final ClusterClient api;

    ScratchApiServer() {
        // The default address of the kubernetes Service. With another, the server would generate an RSA key to add it.
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        String token = UUID.randomUUID().toString();
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withMaxObjectMemory(0)
                .withTokens(List.of(
                        new StaticToken(token, new Caller("verifier", "", List.of(Keyring.ADMINISTRATORS), Map.of()))))
                .withAdmissionPlugins(List.of(), DISABLED_PLUGINS));
        String caData = Pem.certificates(List.of(keyring.authority()));
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(server.url().toString())
                .withCaCertData(Base64.getEncoder().encodeToString(caData.getBytes(StandardCharsets.US_ASCII)))
                .withOauthToken(token)
                .withConnectionTimeout((int) REQUEST_TIMEOUT.toMillis())
                .withRequestTimeout((int) REQUEST_TIMEOUT.toMillis())
                .build();
        client = KubernetesClients.create(config);
        api = ClusterClient.of(client, REQUEST_TIMEOUT);
    }

    ClusterClient api() {
        return api;
    }

    @Override
    public void close() {
        client.close();
        server.close();
        store.close();
    }
}
