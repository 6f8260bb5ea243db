package io.davit.operator.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.connection.Connections;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** Creates fabric8 clients that behave like the {@link KubernetesClient} bean, for use without Spring or with another cluster. */
public final class KubernetesClients {

    private KubernetesClients() {}

    /** Returns a client that prefers HTTP/2 and honors {@code Retry-After}. The caller closes it. */
    public static KubernetesClient create(Config config) {
        return Connections.clientBuilder(config, new KubernetesJson()).build();
    }

    /** Returns a new serialization whose formats match the generated CRDs. Keep it, because it caches serializers. */
    public static KubernetesSerialization serialization() {
        return new KubernetesJson().serialization();
    }

    /** Returns a new Jackson mapper with the same formats, for values that are not Kubernetes objects. */
    public static ObjectMapper objectMapper() {
        return new KubernetesJson().mapper();
    }
}
