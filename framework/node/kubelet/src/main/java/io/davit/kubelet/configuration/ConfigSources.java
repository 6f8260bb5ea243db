package io.davit.kubelet.configuration;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the keys of the ConfigMaps and Secrets in one namespace. The result is empty if the object does not exist.
 */
public interface ConfigSources {

    Optional<Set<String>> configMapKeys(String name);

    Optional<Set<String>> secretKeys(String name);

    /** Returns a lookup that reads from the API server. */
    static ConfigSources of(ClusterClient api, String namespace) {
        return new ConfigSources() {
            @Override
            public Optional<Set<String>> configMapKeys(String name) {
                return api.get(ConfigMap.class, namespace, name)
                        .map(configMap -> mergeKeys(configMap.getData(), configMap.getBinaryData()));
            }

            @Override
            public Optional<Set<String>> secretKeys(String name) {
                return api.get(Secret.class, namespace, name).map(secret -> mergeKeys(secret.getData(), null));
            }
        };
    }

    private static Set<String> mergeKeys(@Nullable Map<String, String> data, @Nullable Map<String, String> binaryData) {
        Set<String> keys = new HashSet<>();
        Stream.of(data, binaryData).flatMap(Stream::ofNullable).forEach(each -> keys.addAll(each.keySet()));
        return keys;
    }
}
