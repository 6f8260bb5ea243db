package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.BaseClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.concurrent.Executor;

/**
 * Derives clients that have one additional interceptor. They share the original's connections, threads and lifecycle,
 * so never close them.
 */
public final class ClientVariant {

    private ClientVariant() {}

    /**
     * @param name replaces any interceptor with this name
     * @param interceptor intercepts each request before it is sent
     */
    public static KubernetesClient derive(KubernetesClient client, String name, Interceptor interceptor) {
        BaseClient base = client.adapt(BaseClient.class);
        HttpClient http = base.getHttpClient()
                .newBuilder()
                .addOrReplaceInterceptor(name, interceptor)
                .build();
        return derive(base, http, base.getKubernetesSerialization());
    }

    public static KubernetesClient derive(KubernetesClient client, KubernetesSerialization serialization) {
        BaseClient base = client.adapt(BaseClient.class);
        return derive(base, base.getHttpClient(), serialization);
    }

    private static KubernetesClient derive(BaseClient base, HttpClient http, KubernetesSerialization serialization) {
        Executor executor = base.getExecutor();
        return new KubernetesClientImpl(http, base.getConfiguration(), () -> executor, serialization);
    }
}
