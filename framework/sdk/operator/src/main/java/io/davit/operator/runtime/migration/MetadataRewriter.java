package io.davit.operator.runtime.migration;

import io.davit.operator.cache.Key;
import io.davit.operator.client.ApiResource;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Patches the metadata of the objects of a kind. An object that fails does not hold up the others. */
final class MetadataRewriter {
    static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";

    private static final int MAX_CONFLICT_ATTEMPTS = 5;
    private static final int FIRST_PAGE_SIZE = 100;

    private final ClusterClient api;
    private final ApiClient pagingClient;
    private final @Nullable String namespace;

    /** @param namespace null for all */
    MetadataRewriter(Cluster cluster, KubernetesJson json, @Nullable String namespace) {
        this.namespace = namespace;
        this.api = cluster.api();
        this.pagingClient = new ApiClient(cluster.client(), json, Duration.ofMinutes(1));
    }

    /** Returns the namespace in which objects of a kind are selected, or null for the whole cluster. */
    @Nullable
    String namespaceFor(ApiResource resource) {
        return resource.namespaced() ? namespace : null;
    }

    /** Lists the objects before any is written, because the continue token could expire meanwhile. */
    List<Key> select(ApiResource resource, Predicate<ObjectMeta> filter) {
        List<Key> keys = new ArrayList<>();
        String path = resource.path(namespaceFor(resource));
        pagingClient.forEach(path, PartialObjectMetadata.class, FIRST_PAGE_SIZE, (object, source) -> {
            if (filter.test(object.getMetadata())) {
                keys.add(Key.of(object));
            }
        });
        return keys;
    }

    /**
     * Stores each object again, with a new value for one field of its metadata.
     *
     * @param newValue returns nothing to keep the field, or throws {@link IllegalStateException} to report the object
     * @throws IllegalStateException if some objects have failed
     */
    void rewrite(
            ApiResource resource,
            List<Key> keys,
            String field,
            Function<GenericKubernetesResource, Optional<?>> newValue) {
        List<String> failures = new ArrayList<>();
        for (Key key : keys) {
            try {
                rewrite(resource, key, field, newValue);
            } catch (IllegalStateException e) {
                failures.add(key + ": " + e.getMessage());
            } catch (KubernetesClientException e) {
                if (e.getStatus() == null) {
                    throw e;
                }
                StatusDetails details = e.getStatus().getDetails();
                boolean deleted =
                        e.getCode() == 404 && details != null && key.name().equals(details.getName());
                if (!deleted) {
                    failures.add(key + ": " + e.getMessage());
                }
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException("%d of %d %s could not be migrated, such as %s"
                    .formatted(failures.size(), keys.size(), resource.plural(), failures.getFirst()));
        }
    }

    /** An empty patch changes no field, but makes the API server store the object again if its encoding differs. */
    private void rewrite(
            ApiResource resource, Key key, String field, Function<GenericKubernetesResource, Optional<?>> newValue) {
        // A list needs no further permission. A write would discard managed fields that name a removed version.
        String byName = resource.path(key.namespace()) + "?fieldSelector="
                + URLEncoder.encode("metadata.name=" + key.name(), StandardCharsets.UTF_8);
        for (int attempt = 1; ; attempt++) {
            try {
                for (GenericKubernetesResource live : api.list(byName, GenericKubernetesResource.class)) {
                    String version = live.getMetadata().getResourceVersion();
                    Object patch = newValue.apply(live)
                            .<Object>map(value -> Map.of("metadata", Map.of("resourceVersion", version, field, value)))
                            .orElse(Map.of());
                    api.send("PATCH", resource.path(key.namespace(), key.name()), MERGE_PATCH_MEDIA_TYPE, patch);
                }
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != 409 || attempt == MAX_CONFLICT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }
}
