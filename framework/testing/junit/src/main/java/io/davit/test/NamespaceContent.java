package io.davit.test;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.stream.Stream;

/** The objects of all kinds in a namespace. */
record NamespaceContent(KubernetesClient client, String namespace) {

    /**
     * Returns whether deleting the objects may need the application, to handle a finalizer or to convert a custom
     * resource.
     */
    boolean deletionMayNeedOperators() {
        try {
            return Stream.concat(
                            Stream.of("v1"),
                            client.getApiGroups().getGroups().stream()
                                    .map(group -> group.getPreferredVersion().getGroupVersion()))
                    .anyMatch(apiVersion -> listObjects(apiVersion)
                            .anyMatch(object -> !object.getFinalizers().isEmpty()
                                    || new ObjectRef(apiVersion, "", namespace, "").isCustomResource()));
        } catch (KubernetesClientException e) {
            return true; // such as an unavailable aggregated API
        }
    }

    private Stream<GenericKubernetesResource> listObjects(String apiVersion) {
        return Stream.ofNullable(client.getApiResources(apiVersion))
                .flatMap(served -> served.getResources().stream())
                .filter(NamespaceContent::isDeletedWithNamespace)
                .flatMap(resource -> client
                        .genericKubernetesResources(ResourceDefinitionContext.fromApiResource(apiVersion, resource))
                        .inNamespace(namespace)
                        .list()
                        .getItems()
                        .stream());
    }

    private static boolean isDeletedWithNamespace(APIResource resource) {
        return resource.getNamespaced()
                && resource.getVerbs().contains("list")
                && resource.getVerbs().contains("delete");
    }
}
