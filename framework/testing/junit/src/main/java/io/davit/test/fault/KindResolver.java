package io.davit.test.fault;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Maps plural resource names to kinds. */
final class KindResolver {

    private final Function<String, Map<String, String>> discovery;
    private final Map<String, Map<String, String>> kindsByApiVersion = new ConcurrentHashMap<>();

    KindResolver(KubernetesClient client) {
        this(apiVersion -> {
            APIResourceList resources = client.getApiResources(apiVersion);
            return resources == null
                    ? Map.of()
                    : resources.getResources().stream()
                            .filter(each -> !each.getName().contains("/"))
                            .collect(Collectors.toMap(APIResource::getName, APIResource::getKind));
        });
    }

    /**
     * @param discovery returns the kinds of an {@code apiVersion} by plural resource name
     */
    KindResolver(Function<String, Map<String, String>> discovery) {
        this.discovery = discovery;
    }

    /**
     * Returns the kind of a resource, such as {@code Secret} for {@code secrets}, or the resource name if the server
     * does not know it.
     */
    String kindFor(String apiVersion, String resource) {
        Map<String, String> names = kindsByApiVersion.getOrDefault(apiVersion, Map.of());
        if (!names.containsKey(resource)) {
            // CRDs may have been added since.
            names = discovery.apply(apiVersion);
            kindsByApiVersion.put(apiVersion, names);
        }
        return names.getOrDefault(resource, resource);
    }
}
