package io.davit.backup.content;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Set;

/**
 * Distinguishes custom resources and aggregated APIs, which can be unavailable while the API server is healthy, from
 * built-in resources.
 */
public final class ExtensionResources {

    private static final Set<String> BUILT_IN_GROUPS = Set.of(
            "apps",
            "batch",
            "autoscaling",
            "policy",
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "apiregistration.k8s.io",
            "certificates.k8s.io",
            "coordination.k8s.io",
            "discovery.k8s.io",
            "events.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "networking.k8s.io",
            "node.k8s.io",
            "rbac.authorization.k8s.io",
            "resource.k8s.io",
            "scheduling.k8s.io",
            "storage.k8s.io");

    private ExtensionResources() {}

    /** @param resource such as {@code deployments.apps} */
    public static boolean isExtension(String resource) {
        int dot = resource.indexOf('.');
        return dot >= 0 && !BUILT_IN_GROUPS.contains(resource.substring(dot + 1));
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
