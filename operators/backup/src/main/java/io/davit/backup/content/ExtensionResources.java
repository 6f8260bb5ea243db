package io.davit.backup.content;

import io.davit.model.internal.BuiltInGroups;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Distinguishes custom resources and aggregated APIs, which can be unavailable while the API server is healthy, from
 * built-in resources.
 */
public final class ExtensionResources {

    private ExtensionResources() {}

    /** @param resource such as {@code deployments.apps} */
    public static boolean isExtension(String resource) {
        int dot = resource.indexOf('.');
        return dot >= 0 && !BuiltInGroups.contains(resource.substring(dot + 1));
    }

    /**
     * Returns whether the failure indicates an unavailable extension API server or conversion webhook. Kubernetes
     * responds with 429 while it cannot fill a resource's watch cache.
     */
    public static boolean isUnavailable(String resource, KubernetesClientException failure) {
        int code = failure.getCode();
        return isExtension(resource)
                && (code <= 0 || code == 429 || code >= 500)
                && !Thread.currentThread().isInterrupted();
    }
}
