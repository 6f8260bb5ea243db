package io.davit.hpa.keda;

import java.util.Map;
import java.util.Optional;

/** Finds the objects that a ScaledObject references, in files or in a cluster. */
@FunctionalInterface
public interface KedaObjects {

    /**
     * Returns an object, or empty if it is absent or may not be read.
     *
     * @param kind TriggerAuthentication, ClusterTriggerAuthentication, Secret, ConfigMap, Deployment or StatefulSet
     * @param namespace empty for a cluster-scoped object, or if the manifest has none
     */
    Optional<Map<?, ?>> find(String kind, String namespace, String name);
}
