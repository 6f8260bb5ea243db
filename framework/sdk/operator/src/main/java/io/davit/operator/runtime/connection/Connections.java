package io.davit.operator.runtime.connection;

import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.time.Duration;

/** Makes clients that read resources as operators need them. */
public final class Connections {

    /** What fabric8 takes unless the application brings another HTTP client, or none of this one. */
    private static final String USUAL = "io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory";

    private static final Duration SILENCE = Duration.ofSeconds(10);

    private Connections() {}

    /** Begins a client, which connects with its first request. */
    public static KubernetesClientBuilder to(Config config, KubernetesJson json) {
        return to(config, json, http(config));
    }

    /** The same with another HTTP client. */
    public static KubernetesClientBuilder to(Config config, KubernetesJson json, HttpClient.Factory http) {
        return new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(json.serialization())
                .withHttpClientFactory(new WithRetryAfter(http));
    }

    /** A factory, because callers replace the builder's one consumer with their own. */
    private record WithRetryAfter(HttpClient.Factory http) implements HttpClient.Factory {
        @Override
        public HttpClient.Builder newBuilder() {
            return http.newBuilder().addOrReplaceInterceptor(RetryAfter.NAME, new RetryAfter());
        }

        @Override
        public HttpClient.Builder newBuilder(Config config) {
            return http.newBuilder(config).addOrReplaceInterceptor(RetryAfter.NAME, new RetryAfter());
        }
    }

    /** The application's own HTTP client, or else one that speaks HTTP/2 where it can. */
    public static HttpClient.Factory http(Config config) {
        HttpClient.Factory found = HttpClientUtils.getHttpClientFactory();
        boolean usual = found.getClass().getName().equals(USUAL);
        return usual && !config.isHttp2Disable() && config.getMasterUrl().startsWith("https:")
                ? new Http2(SILENCE)
                : found;
    }
}
