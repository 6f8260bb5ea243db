package io.davit.app.cli;

import io.davit.app.client.ClientConfig;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** A fabric8 client like the one that operators use, for commands that run operator logic. */
public final class OperatorClient implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final ApiClient api;

    public OperatorClient(ClientConfig clientConfig) {
        KubernetesJson json = new KubernetesJson();
        this.client = Connections.to(config(clientConfig), json).build();
        this.api = new ApiClient(client, json, PATIENCE);
    }

    private static Config config(ClientConfig clientConfig) {
        ConfigBuilder config = new ConfigBuilder(Config.empty())
                .withMasterUrl(clientConfig.server().toString())
                .withTrustCerts(clientConfig.insecure());
        if (!clientConfig.authorities().isEmpty()) {
            config.withCaCertData(base64(Pem.certificates(clientConfig.authorities())));
        }
        if (!clientConfig.token().isEmpty()) {
            config.withOauthToken(clientConfig.token());
        }
        Credential credential = clientConfig.credential();
        if (credential != null) {
            config.withClientCertData(base64(credential.certificatePem()))
                    .withClientKeyData(base64(credential.keyPem()))
                    .withClientKeyAlgo(credential.key().getAlgorithm());
        }
        return config.build();
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    }

    public KubernetesClient client() {
        return client;
    }

    public ApiClient api() {
        return api;
    }

    public ClusterClient clusterClient() {
        return ClusterClient.of(client, PATIENCE);
    }

    @Override
    public void close() {
        client.close();
    }
}
