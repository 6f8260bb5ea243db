package io.davit.operator.runtime.boot;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;

/** The client configuration of an application that has no cluster, and the interceptor that rejects its requests. */
final class NoCluster implements Interceptor {

    /** Nothing listens on port 0. */
    private static final String PLACEHOLDER_URL = "https://127.0.0.1:0/";

    static Config placeholderConfig() {
        Config config = Config.empty();
        config.setMasterUrl(PLACEHOLDER_URL);
        config.setNamespace("default");
        return config;
    }

    static boolean isPlaceholder(Config config) {
        return PLACEHOLDER_URL.equals(config.getMasterUrl());
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        throw new KubernetesClientException(
                "%s %s: no cluster is selected; set davit.operator.kubeconfig. A test must set it itself, or use @OperatorTest"
                        .formatted(request.method(), request.uri().getPath()));
    }
}
