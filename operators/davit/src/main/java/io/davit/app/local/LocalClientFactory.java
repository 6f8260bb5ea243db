package io.davit.app.local;

import io.davit.apiserver.server.LocalCalls;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;

/**
 * Creates HTTP clients that call the in-process server directly. fabric8's interceptors, timeouts and retries work as
 * usual.
 */
public final class LocalClientFactory implements HttpClient.Factory {

    private final LocalCalls localCalls;
    private final Config config;

    /**
     * @param config the HTTPS configuration for the same server, used by requests that need a connection
     */
    public LocalClientFactory(LocalCalls localCalls, Config config) {
        this.localCalls = localCalls;
        this.config = config;
    }

    @Override
    public HttpClient.Builder newBuilder() {
        return new Builder(this);
    }

    static final class Builder extends StandardHttpClientBuilder<LocalClient, LocalClientFactory, Builder> {

        private Builder(LocalClientFactory factory) {
            super(factory);
        }

        @Override
        protected Builder newInstance(LocalClientFactory factory) {
            return new Builder(factory);
        }

        @Override
        public LocalClient build() {
            return client == null
                    ? new LocalClient(this, clientFactory.localCalls, new LazyNetworkClient(clientFactory.config))
                    : new LocalClient(this, client);
        }
    }
}
