package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.net.URI;

/** Chooses the HTTP client for a cluster. A bean of this type replaces {@link Connections#httpClientFactory}. */
@FunctionalInterface
public interface HttpClients {

    HttpClient.Factory factoryFor(Config config);

    /** Returns clients that are local if they have the server's URL and no client certificate, which only TLS can present. */
    static HttpClients localAt(String url, HttpClients local) {
        String server = URI.create(url).getAuthority();
        return config -> server.equals(URI.create(config.getMasterUrl()).getAuthority())
                        && config.getClientCertData() == null
                        && config.getClientCertFile() == null
                ? local.factoryFor(config)
                : Connections.httpClientFactory(config);
    }
}
