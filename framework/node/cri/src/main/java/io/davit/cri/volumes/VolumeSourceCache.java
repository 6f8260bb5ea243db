package io.davit.cri.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads ConfigMaps and Secrets for volumes. Pods that use the same object share one request. */
public final class VolumeSourceCache {

    private final ClusterClient api;
    private final Map<String, Optional<Map<String, byte[]>>> dataByKey = new HashMap<>();

    /** Creates a reader that fetches each object once. Not thread-safe. */
    public VolumeSourceCache(ClusterClient api) {
        this.api = api;
    }

    Optional<Map<String, byte[]>> getConfigMapData(String namespace, String name) {
        return getOrLoad(
                "configmap/" + namespace + "/" + name,
                () -> api.get(ConfigMap.class, namespace, name).map(configMap -> {
                    Map<String, byte[]> all = decodeBase64Values(configMap.getBinaryData());
                    configMap.getData().forEach((key, value) -> all.put(key, value.getBytes(UTF_8)));
                    return all;
                }));
    }

    Optional<Map<String, byte[]>> getSecretData(String namespace, String name) {
        return getOrLoad(
                "secret/" + namespace + "/" + name,
                () -> api.get(Secret.class, namespace, name).map(secret -> decodeBase64Values(secret.getData())));
    }

    private Optional<Map<String, byte[]>> getOrLoad(String key, Supplier<Optional<Map<String, byte[]>>> request) {
        return dataByKey.computeIfAbsent(key, any -> request.get());
    }

    private static Map<String, byte[]> decodeBase64Values(Map<String, String> base64) {
        Map<String, byte[]> all = new HashMap<>();
        base64.forEach((key, value) -> all.put(key, Base64.getDecoder().decode(value)));
        return all;
    }
}
