package io.davit.operator.runtime.connection;

import io.davit.operator.runtime.api.ClientVariant;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.kubeconfig.PluginAuthentication;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.function.Consumer;

/** Builds Kubernetes clients with the serialization and transport that operators need. */
public final class Connections {

    /** fabric8's default HTTP client, used unless the application provides another or excludes this one. */
    private static final String DEFAULT_FACTORY_CLASS_NAME =
            "io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory";

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    private Connections() {}

    /** Returns a client builder. The client connects on its first request. */
    public static KubernetesClientBuilder clientBuilder(Config config, KubernetesJson json) {
        return clientBuilder(config, json, httpClientFactory(config));
    }

    /** Returns a client builder that uses the given HTTP client. */
    public static KubernetesClientBuilder clientBuilder(Config config, KubernetesJson json, HttpClient.Factory http) {
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(json.serialization())
                .withHttpClientFactory(new InterceptingFactory(http));
    }

    /** Returns a client whose requests have client spans, unless the registry is {@link ObservationRegistry#NOOP}. */
    public static KubernetesClient observedClient(
            Config config,
            KubernetesJson json,
            HttpClients clients,
            ObservationRegistry observations,
            Consumer<HttpClient.Builder> customizer) {
        HttpClient.Builder http = new InterceptingFactory(clients.factoryFor(config)).newBuilder(config);
        customizer.accept(http);
        return clientBuilder(config, json, new ObservedHttpClient(http.build(), observations).asFactory())
                .build();
    }

    /** Returns a client that reports a 429 response instead of waiting for its delay. It shares the original's connections. */
    public static KubernetesClient withoutRetryAfter(KubernetesClient client) {
        return ClientVariant.derive(client, RetryAfter.INTERCEPTOR_NAME, new Interceptor() {});
    }

    /** A factory, because callers replace the builder's one consumer with their own. */
    private record InterceptingFactory(HttpClient.Factory delegate) implements HttpClient.Factory {
        @Override
        public HttpClient.Builder newBuilder() {
            return withInterceptors(delegate.newBuilder());
        }

        @Override
        public HttpClient.Builder newBuilder(Config config) {
            HttpClient.Builder builder = delegate.newBuilder(config);
            PluginAuthentication.addTo(builder, config);
            return withInterceptors(builder);
        }

        private static HttpClient.Builder withInterceptors(HttpClient.Builder builder) {
            return builder.addOrReplaceInterceptor(RetryAfter.INTERCEPTOR_NAME, new RetryAfter())
                    .addOrReplaceInterceptor(AsciiWatchEvents.INTERCEPTOR_NAME, new AsciiWatchEvents());
        }
    }

    /** Returns the application's own HTTP client factory, or else one that prefers HTTP/2. */
    public static HttpClient.Factory httpClientFactory(Config config) {
        HttpClient.Factory factory = transportFor(config);
        return ClientCertificateFactory.appliesTo(config) ? new ClientCertificateFactory(factory) : factory;
    }

    private static HttpClient.Factory transportFor(Config config) {
        HttpClient.Factory factory = HttpClientUtils.getHttpClientFactory();
        if (!factory.getClass().getName().equals(DEFAULT_FACTORY_CLASS_NAME)) {
            return factory;
        }
        return !config.isHttp2Disable() && config.getMasterUrl().startsWith("https:")
                ? SharedConnectionClient.factory(withTlsServerName(new Http2(IDLE_TIMEOUT), config))
                : withTlsServerName(factory, config);
    }

    private static HttpClient.Factory withTlsServerName(HttpClient.Factory vertxFactory, Config config) {
        return Utils.isNotNullOrEmpty(config.getTlsServerName())
                ? new TlsServerNameClientFactory(vertxFactory)
                : vertxFactory;
    }
}
