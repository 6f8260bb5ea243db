package io.davit.test;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads objects of any kind as generic resources, so that conditions are visible even if the status class has no field
 * for them, and one wait implementation serves all kinds.
 *
 * @param client a client without custom resource classes, which would drop undeclared fields
 * @param serialization a serialization that has those classes
 * @param definitionContextsByKind the kinds discovered so far
 */
record GenericResourceClient(
        KubernetesClient client,
        KubernetesSerialization serialization,
        Map<String, ResourceDefinitionContext> definitionContextsByKind) {

    GenericResourceClient(KubernetesClient client, KubernetesSerialization serialization) {
        this(client, serialization, new ConcurrentHashMap<>());
    }

    Resource<GenericKubernetesResource> resource(ObjectRef objectRef) {
        return resources(objectRef.apiVersion(), objectRef.kind(), objectRef.namespace())
                .withName(objectRef.name());
    }

    NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            resources(String apiVersion, String kind, @Nullable String namespace) {
        var resources = client.genericKubernetesResources(definitionContextsByKind.computeIfAbsent(
                apiVersion + "/" + kind, ignored -> discoverResource(apiVersion, kind)));
        return namespace == null ? resources : resources.inNamespace(namespace);
    }

    private ResourceDefinitionContext discoverResource(String apiVersion, String kind) {
        return Stream.ofNullable(client.getApiResources(apiVersion))
                .flatMap(served -> served.getResources().stream())
                .filter(resource ->
                        resource.getKind().equals(kind) && !resource.getName().contains("/"))
                .findFirst()
                .map(resource -> ResourceDefinitionContext.fromApiResource(apiVersion, resource))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the cluster has no kind %s in %s; is its CustomResourceDefinition installed?"
                                .formatted(kind, apiVersion)));
    }

    GenericKubernetesResource toGeneric(HasMetadata object) {
        return serialization.convertValue(object, GenericKubernetesResource.class);
    }

    <T> T convert(GenericKubernetesResource tree, Class<T> type) {
        return type.isInstance(tree) ? type.cast(tree) : serialization.convertValue(tree, type);
    }

    /** Converts the object to the class of its kind, if one is known. */
    HasMetadata convert(GenericKubernetesResource tree) {
        Class<? extends KubernetesResource> registered =
                serialization.getRegisteredKubernetesResource(tree.getApiVersion(), tree.getKind());
        return registered == null ? tree : (HasMetadata) convert(tree, registered);
    }
}
