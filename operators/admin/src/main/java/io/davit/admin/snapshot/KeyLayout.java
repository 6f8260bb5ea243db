package io.davit.admin.snapshot;

import io.davit.kinds.ResourceDefinition;
import io.davit.model.GroupResource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps storage keys to objects. Davit and kube-apiserver differ for a few resources, and the key prefix is configurable
 * ({@code --etcd-prefix}), so it is detected from the namespaces that every cluster has.
 */
final class KeyLayout {

    private static final List<String> WELL_KNOWN_KEY_SUFFIXES =
            List.of("/namespaces/default", "/namespaces/kube-system");

    /** The legacy key paths that kube-apiserver still uses for renamed resources. */
    private static final Map<String, String> LEGACY_PREFIXES = Map.of(
            "services/specs", "services",
            "services/endpoints", "endpoints",
            "minions", "nodes",
            "controllers", "replicationcontrollers",
            "ingress", "ingresses");

    private final String keyPrefix;
    private final Map<String, GroupResource> builtInResources = new HashMap<>();

    private KeyLayout(String keyPrefix, List<ResourceDefinition> definitions) {
        this.keyPrefix = keyPrefix;
        definitions.forEach(each -> builtInResources.putIfAbsent(each.plural(), each.groupResource()));
    }

    /**
     * @param keys all keys, or at least the {@linkplain #isWellKnownKey landmarks}
     */
    static KeyLayout detect(Collection<String> keys, List<ResourceDefinition> definitions) {
        String keyPrefix = keys.stream()
                .flatMap(key -> WELL_KNOWN_KEY_SUFFIXES.stream()
                        .filter(key::endsWith)
                        .map(end -> key.substring(0, key.length() - end.length() + 1)))
                .min(Comparator.comparingInt(String::length))
                .orElse("/registry/");
        return new KeyLayout(keyPrefix, definitions);
    }

    /** Returns whether the key prefix can be derived from this key. */
    static boolean isWellKnownKey(String key) {
        return WELL_KNOWN_KEY_SUFFIXES.stream().anyMatch(key::endsWith);
    }

    /** Returns the object stored under a key, or empty for other data such as IP allocation ranges. */
    Optional<ObjectName> parseObjectName(String key) {
        if (!key.startsWith(keyPrefix)) {
            return Optional.empty();
        }
        String[] parts = key.substring(keyPrefix.length()).split("/", -1);
        if (parts.length > 2) {
            String two = parts[0] + "/" + parts[1];
            if (parts[0].indexOf('.') >= 0) {
                return parseObjectName(new GroupResource(parts[0], parts[1]), parts, 2);
            }
            if (LEGACY_PREFIXES.containsKey(two) && parts.length == 4) {
                return parseObjectName(builtInResources.get(LEGACY_PREFIXES.get(two)), parts, 2);
            }
        }
        return parseObjectName(builtInResources.get(LEGACY_PREFIXES.getOrDefault(parts[0], parts[0])), parts, 1);
    }

    private static Optional<ObjectName> parseObjectName(@Nullable GroupResource resource, String[] parts, int from) {
        int left = parts.length - from;
        if (resource == null || left < 1 || left > 2) {
            return Optional.empty();
        }
        return Optional.of(new ObjectName(resource, left == 2 ? parts[from] : "", parts[parts.length - 1]));
    }
}
