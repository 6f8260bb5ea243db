package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientBuilder;

/** Makes fabric8's Vert.x client honor {@code tls-server-name}, about which it otherwise only logs a warning. */
record TlsServerNameClientFactory(HttpClient.Factory vertxFactory) implements HttpClient.Factory {

    @Override
    public HttpClient.Builder newBuilder() {
        return new VertxHttpClientBuilder<>(vertxFactory, null) {
            /** fabric8 calls this after it has set the TLS context. */
            @Override
            public VertxHttpClientBuilder<HttpClient.Factory> tlsServerName(String name) {
                sslContext = ServerNameSslContextSpi.sslContextFor(name, sslContext);
                return this;
            }
        };
    }
}
