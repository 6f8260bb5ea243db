package io.davit.operator.runtime.connection;

import io.davit.model.internal.ApiTransport;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;

/**
 * Creates HTTP clients that call the in-process server directly. fabric8's interceptors, timeouts and retries work as
 * usual.
 */
public final class LocalClientFactory implements HttpClient.Factory {

    private final ApiTransport transport;
    private final Config config;
    private final boolean retries;

    /**
     * @param config the HTTPS configuration for the same server, used by requests that need a connection
     */
    public LocalClientFactory(ApiTransport transport, Config config) {
        this(transport, config, true);
    }

    private LocalClientFactory(ApiTransport transport, Config config, boolean retries) {
        this.transport = transport;
        this.config = config;
        this.retries = retries;
    }

    /** Returns a factory whose clients leave all retries to their callers, because fabric8 would time them on a thread of its own. */
    public LocalClientFactory withoutRetries() {
        return new LocalClientFactory(transport, config, false);
    }

    /** Skips the trust store, which takes longer to load than a hundred requests. Only the network client needs it. */
    @Override
    public HttpClient.Builder newBuilder(Config settings) {
        HttpClient.Builder builder = newBuilder();
        builder.tag(settings.getRequestConfig());
        HttpClientUtils.createApplicableInterceptors(settings, this).forEach(builder::addOrReplaceInterceptor);
        return builder;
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
        public HttpClient.DerivedClientBuilder tag(Object value) {
            return super.tag(
                    value instanceof RequestConfig requests && !clientFactory.retries
                            ? new RequestConfigBuilder(requests)
                                    .withRequestRetryBackoffLimit(0)
                                    .build()
                            : value);
        }

        @Override
        public LocalClient build() {
            return client == null
                    ? new LocalClient(this, clientFactory.transport, new LazyNetworkClient(clientFactory.config))
                    : new LocalClient(this, client);
        }
    }
}
