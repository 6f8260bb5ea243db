package io.davit.controllers.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A metadata-only client that reads, patches and deletes objects of any resource. */
public final class MetadataClient {

    private static final String ACCEPT_METADATA =
            "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";

    /** A page of whole objects may not fit into memory. */
    private static final String ACCEPT_METADATA_LIST =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

    private static final int PAGE_SIZE = 500;

    /** The part of a {@code deletecollection} response that is read. */
    private record DeleteCollectionResponse(ListMeta metadata) {}

    private final ClusterClient api;

    public MetadataClient(ClusterClient api) {
        this.api = api;
    }

    public Optional<ObjectMeta> get(ServerResource resource, @Nullable String namespace, String name) {
        try {
            return Optional.of(api.read(resource.path(namespace, name), ACCEPT_METADATA, PartialObjectMetadata.class)
                    .getMetadata());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns whether an object with this name and UID exists in any namespace. */
    public boolean exists(ServerResource resource, String name, String uid) {
        String nameQuery = "?fieldSelector=" + URLEncoder.encode("metadata.name=" + name, StandardCharsets.UTF_8);
        return list(resource.path(null) + nameQuery).stream()
                .anyMatch(object -> object.getUid().equals(uid));
    }

    /** Lists the objects in a namespace, or in all namespaces if it is null. */
    public List<ObjectMeta> list(ServerResource resource, @Nullable String namespace) {
        return list(resource.path(namespace));
    }

    private List<ObjectMeta> list(String path) {
        return api.list(path, PartialObjectMetadata.class).stream()
                .map(PartialObjectMetadata::getMetadata)
                .toList();
    }

    /**
     * Patches the metadata, unless the object was modified or replaced since it was read; then the server responds with
     * 409 or 404.
     */
    public ObjectMeta patch(ServerResource resource, ObjectMeta object, ObjectNode metadata) {
        ObjectNode patch = metadata.objectNode();
        patch.set("metadata", metadata);
        metadata.put("uid", object.getUid());
        metadata.put("resourceVersion", object.getResourceVersion());
        String path = resource.path(object.getNamespace(), object.getName());
        JsonNode changed = api.send("PATCH", path, "application/merge-patch+json", patch, JsonNode.class);
        return api.fromTree(changed.path("metadata"), ObjectMeta.class);
    }

    /** Deletes the object if its UID still matches. An object that is already deleted counts as success. */
    public void delete(ServerResource resource, ObjectMeta object, DeleteOptions options) {
        try {
            api.send(
                    "DELETE",
                    resource.path(object.getNamespace(), object.getName()),
                    "application/json",
                    options,
                    JsonNode.class);
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404) {
                throw e;
            }
        }
    }

    /** Deletes all objects in the namespace, in batches that do not block other clients for long. */
    public void deleteAll(ServerResource resource, String namespace) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy("Background");
        String next = "";
        do {
            String path = resource.path(namespace) + "?limit=" + PAGE_SIZE
                    + (next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
            next = Objects.requireNonNullElse(
                    api.send(
                                    "DELETE",
                                    path,
                                    "application/json",
                                    options,
                                    ACCEPT_METADATA_LIST,
                                    DeleteCollectionResponse.class)
                            .metadata()
                            .getContinue(),
                    "");
        } while (!next.isEmpty());
    }
}
