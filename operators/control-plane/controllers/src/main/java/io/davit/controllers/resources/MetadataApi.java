package io.davit.controllers.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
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

/** Reads, changes and deletes objects of any resource by their metadata. */
public final class MetadataApi {

    private static final String ONE = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";

    private static final int PAGE = 500;

    /** What is read of the objects that the server deleted, which it answers with. */
    private record Deleted(ListMeta metadata) {}

    private final ApiClient api;

    public MetadataApi(ApiClient api) {
        this.api = api;
    }

    public Optional<ObjectMeta> get(ServerResource resource, @Nullable String namespace, String name) {
        try {
            return Optional.of(api.read(resource.path(namespace, name), ONE, PartialObjectMetadata.class)
                    .getMetadata());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether any namespace has this very object. */
    public boolean exists(ServerResource resource, String name, String uid) {
        String named = "?fieldSelector=" + URLEncoder.encode("metadata.name=" + name, StandardCharsets.UTF_8);
        return list(resource.path(null) + named).stream()
                .anyMatch(object -> object.getUid().equals(uid));
    }

    /** All objects in the namespace, or everywhere if it is null. */
    public List<ObjectMeta> list(ServerResource resource, @Nullable String namespace) {
        return list(resource.path(namespace));
    }

    private List<ObjectMeta> list(String path) {
        return api.list(path, PartialObjectMetadata.class).items().stream()
                .map(PartialObjectMetadata::getMetadata)
                .toList();
    }

    /** Changes these metadata, unless the object changed or was replaced since it was read: then the server answers 409 or 404. */
    public ObjectMeta patch(ServerResource resource, ObjectMeta of, ObjectNode metadata) {
        ObjectNode patch = metadata.objectNode();
        patch.set("metadata", metadata);
        metadata.put("uid", of.getUid());
        metadata.put("resourceVersion", of.getResourceVersion());
        String path = resource.path(of.getNamespace(), of.getName());
        JsonNode changed = api.send("PATCH", path, "application/merge-patch+json", patch, JsonNode.class);
        return api.value(changed.path("metadata"), ObjectMeta.class);
    }

    /** Deletes the object if it still is this one. Gone already is as good. */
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

    /** Deletes everything in the namespace, in steps that hold up nobody else for long. */
    public void deleteAll(ServerResource resource, String namespace) {
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy("Background");
        String next = "";
        do {
            String path = resource.path(namespace) + "?limit=" + PAGE
                    + (next.isEmpty() ? "" : "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
            next = Objects.requireNonNullElse(
                    api.send("DELETE", path, "application/json", options, Deleted.class)
                            .metadata()
                            .getContinue(),
                    "");
        } while (!next.isEmpty());
    }
}
