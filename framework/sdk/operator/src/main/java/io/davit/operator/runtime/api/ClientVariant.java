package io.davit.operator.runtime.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.BaseClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.concurrent.Executor;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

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

    /** Like {@link #derive(KubernetesClient, String, Interceptor)}, for an application, which may close the result without effect. */
    public static KubernetesClient borrow(KubernetesClient client, String name, Interceptor interceptor) {
        BaseClient base = derive(client, name, interceptor).adapt(BaseClient.class);
        ProxyFactory http = new ProxyFactory(HttpClient.class, (MethodInterceptor)
                call -> call.getMethod().getName().equals("close") ? null : call.proceed());
        http.setTarget(base.getHttpClient());
        return derive(
                base, (HttpClient) http.getProxy(HttpClient.class.getClassLoader()), base.getKubernetesSerialization());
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
