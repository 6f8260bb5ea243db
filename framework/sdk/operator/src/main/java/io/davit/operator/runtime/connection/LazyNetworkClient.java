package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import org.jspecify.annotations.Nullable;

/** The HTTP client for requests that need a real connection. Created lazily, because it costs threads and memory. */
final class LazyNetworkClient implements AutoCloseable {

    private final Config config;
    private @Nullable HttpClient client;
    private boolean closed;

    LazyNetworkClient(Config config) {
        this.config = config;
    }

    synchronized StandardHttpClient<?, ?, ?> client() {
        if (closed) {
            throw new IllegalStateException("the client is closed");
        }
        if (client == null) {
            client = Connections.httpClientFactory(config).newBuilder(config).build();
        }
        return (StandardHttpClient<?, ?, ?>) client;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.close();
        }
    }
}
