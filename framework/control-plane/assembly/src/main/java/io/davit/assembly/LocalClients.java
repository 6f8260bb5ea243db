package io.davit.assembly;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.ServerInternals;
import io.davit.operator.runtime.connection.LocalClientFactory;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Connects Kubernetes clients to a server in the same process. They read no kubeconfig, and their tokens never expire. */
public final class LocalClients {

    private LocalClients() {}

    public static Config config(DavitServer server, String token, String namespace) {
        String caData = Pem.certificates(List.of(server.options().keyring().authority()));
        return withTlsServerName(
                server,
                new ConfigBuilder(Config.empty())
                        .withMasterUrl(server.url().toString())
                        .withCaCertData(Base64.getEncoder().encodeToString(caData.getBytes(StandardCharsets.US_ASCII)))
                        .withOauthToken(token)
                        .withNamespace(namespace)
                        // A WebSocket would need the port.
                        .withOnlyHttpWatches(true)
                        .build());
    }

    public static LocalClientFactory factory(DavitServer server, Config config) {
        return new LocalClientFactory(ServerInternals.of(server).localCalls(), withTlsServerName(server, config));
    }

    private static Config withTlsServerName(DavitServer server, Config config) {
        return ServerInternals.of(server).tlsServerName().isEmpty()
                ? config
                : new ConfigBuilder(config)
                        .withTlsServerName(ServerInternals.of(server).tlsServerName())
                        .build();
    }
}
