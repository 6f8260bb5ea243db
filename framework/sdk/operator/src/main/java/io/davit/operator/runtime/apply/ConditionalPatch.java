package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;

/** Sends a merge patch for exactly one version of an object. */
public final class ConditionalPatch {

    private ConditionalPatch() {}

    /** @throws StaleObjectException if the object has changed or is gone */
    public static <T extends HasMetadata> T merge(
            ApiClient api, String manager, T live, ObjectNode patch, InformerCache<T> cache) {
        return cache.write(Key.of(live), () -> merge(api, manager, live, patch));
    }

    /** @throws StaleObjectException if the object has changed or is gone */
    public static <T extends HasMetadata> T merge(ApiClient api, String manager, T live, ObjectNode patch) {
        patch.withObjectProperty("metadata")
                .put("resourceVersion", live.getMetadata().getResourceVersion());
        try {
            return api.merge(Kind.of(live), live.getMetadata(), patch, manager);
        } catch (KubernetesClientException e) {
            throw e.getCode() == 404 || e.getCode() == 409 ? new StaleObjectException(Kind.describe(live)) : e;
        }
    }
}
