package io.davit.operator.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Events;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Informer;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.informer.Reflector;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An uncached client for any kind, like client-go's REST and discovery clients. It is available as a bean.
 *
 * <p>Unlike a {@link KubernetesClient}, it passes JSON through without converting it to model classes, streams large
 * responses, and tolerates objects that their class cannot represent. Requests block, and every failure is a {@link
 * KubernetesClientException}. It is thread-safe.
 */
public final class ClusterClient {

    private static final Duration DEFAULT_REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final String JSON_MEDIA_TYPE = "application/json";

    private final ApiClient apiClient;

    /** For the runtime only. Applications inject the bean or call {@link #of}. */
    public ClusterClient(ApiClient apiClient) {
        this.apiClient = apiClient;
    }

    /** Returns a client that uses the connections and credentials of another, with a request timeout of 30 seconds. */
    public static ClusterClient of(KubernetesClient client) {
        return of(client, DEFAULT_REQUEST_TIMEOUT);
    }

    /** Returns a client that uses the connections and credentials of another. */
    public static ClusterClient of(KubernetesClient client, Duration requestTimeout) {
        return new ClusterClient(new ApiClient(client, new KubernetesJson(), requestTimeout));
    }

    /** Returns a copy that uses the connections and credentials of another client for the same cluster. */
    public ClusterClient through(KubernetesClient client) {
        return new ClusterClient(apiClient.through(client));
    }

    /** Returns why the class of a listed or cached object cannot represent it, or empty unless it is such a placeholder. */
    public static Optional<String> readError(HasMetadata object) {
        return Unreadable.findMarker(object).map(Unreadable::message);
    }

    /** Returns the resources that the API server offers, from aggregated discovery. */
    public ApiResources discover() {
        Discovery discovery = Discovery.read(apiClient::read);
        return new ApiResources(
                discovery.resources().stream().map(ApiResource::of).toList(), discovery.failedGroupVersions());
    }

    /**
     * Returns an object with its managed fields, or empty if it does not exist.
     *
     * @param namespace null for a cluster-scoped kind
     * @throws KubernetesClientException also if the class cannot represent the object
     */
    public <T extends HasMetadata> Optional<T> get(Class<T> kind, @Nullable String namespace, String name) {
        return apiClient.get(Kind.of(kind), namespace, name);
    }

    /**
     * Lists objects, using pagination. An object that the class cannot represent has only its metadata and readable
     * fields, and cannot be written back.
     *
     * @param namespace null for all namespaces
     */
    public <T extends HasMetadata> Stream<T> list(Class<T> kind, @Nullable String namespace) {
        return apiClient.list(Kind.of(kind), namespace == null ? Set.of() : Set.of(namespace));
    }

    /**
     * Lists a collection, using pagination.
     *
     * @param path may have a query, such as a selector
     * @param type {@code PartialObjectMetadata} requests only the metadata, for any kind
     */
    public <T extends HasMetadata> List<T> list(String path, Class<T> type) {
        return apiClient.list(path, type).items();
    }

    /**
     * Returns an informer for a collection, which the caller starts and closes.
     *
     * @param transform reduces each object before it is cached
     * @param listener called sequentially for each change, after it has been cached
     */
    public <T extends HasMetadata> Informer<T> informer(
            String path, Class<T> type, UnaryOperator<T> transform, Consumer<ObjectChange<T>> listener) {
        return new Reflector<>(apiClient, path, type, transform, listener);
    }

    /** Like {@link #informer}, but reads lists one object at a time, for collections of which a page may not fit into memory. */
    public <T extends HasMetadata> Informer<T> streamingInformer(
            String path, Class<T> type, UnaryOperator<T> transform, Consumer<ObjectChange<T>> listener) {
        return new Reflector<>(apiClient, path, type, transform, listener).withStreamingLists();
    }

    /** Returns a new recorder that sends Events with this client. Keep it, because it holds the counts and rate limits. */
    public Events eventRecorder(String component, InstantSource clock) {
        return new EventRecorder(apiClient, clock).from(component);
    }

    /** Creates an object in the namespace that its metadata names, and returns it as stored. */
    public <T extends HasMetadata> T create(T object) {
        Kind<T> kind = Kind.of(object);
        return apiClient.send("POST", kind.path(requireNamespace(object)), JSON_MEDIA_TYPE, object, kind.type());
    }

    /** Replaces an object, and returns it as stored. Its {@code resourceVersion} is a precondition. */
    public <T extends HasMetadata> T update(T object) {
        Kind<T> kind = Kind.of(object);
        String path = kind.path(requireNamespace(object), object.getMetadata().getName());
        return apiClient.send("PUT", path, JSON_MEDIA_TYPE, object, kind.type());
    }

    /** Creates or updates an object with server-side apply, overriding conflicts, and returns it as stored. */
    public <T extends HasMetadata> T apply(T object, String fieldManager) {
        requireNamespace(object);
        return apiClient.apply(Kind.of(object), apiClient.tree(object), fieldManager, ApiClient.Mode.WRITE);
    }

    /** Sends a JSON merge patch for the object with this namespace and name, and returns it as stored. */
    public <T extends HasMetadata> T merge(Class<T> kind, ObjectMeta object, ObjectNode patch, String fieldManager) {
        return apiClient.merge(Kind.of(kind), object, patch, fieldManager);
    }

    /**
     * Deletes an object only if it has not changed since it was read. Succeeds if it is already deleted.
     *
     * @return false if it has changed, so that the reason to delete it may no longer hold
     */
    public boolean deleteUnchanged(HasMetadata object, DeletionPropagation propagation) {
        return apiClient.deleteUnchanged(object, propagation);
    }

    /** Returns whether a write failed because the object was deleted or replaced. After a conflict, it reads the object. */
    public boolean isGone(HasMetadata object, KubernetesClientException failure) {
        return apiClient.isGone(object, failure);
    }

    /** Applies a manifest to the status subresource, overriding conflicts. Its UID and {@code resourceVersion} are preconditions. */
    public <T extends HasMetadata> T applyStatus(Class<T> kind, Object manifest, String fieldManager) {
        return apiClient.applyStatus(Kind.of(kind), (ObjectNode) toTree(manifest), fieldManager);
    }

    /** Deletes an object, but never a replacement with the same name. Succeeds if it is already deleted. */
    public void delete(HasMetadata object) {
        apiClient.delete(object);
    }

    /** Applies exactly these status fields with server-side apply, overriding conflicts, and returns the resource. */
    public <T extends HasMetadata> T applyStatus(T resource, Object status, String fieldManager) {
        Kind<T> kind = Kind.of(resource);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        ObjectNode metadata =
                body.putObject("metadata").put("name", resource.getMetadata().getName());
        if (kind.namespaced()) {
            metadata.put("namespace", requireNamespace(resource));
        }
        body.set("status", toTree(status));
        return apiClient.applyStatus(kind, body, fieldManager);
    }

    /**
     * Writes the status of a custom resource as an annotated operator does, with {@code observedGeneration} and the
     * {@code Ready} and {@code Reconciling} conditions. Sends no request if nothing has changed.
     *
     * @param status null keeps the current fields
     * @param unready why the resource is not ready, or null if it is
     * @param now the transition time of changed conditions
     */
    public <T extends HasMetadata> void reportStatus(
            T resource, @Nullable Object status, @Nullable Waiting unready, String fieldManager, Instant now) {
        reportStatus(resource, status, List.of(), unready, fieldManager, now);
    }

    /**
     * Like {@link #reportStatus(HasMetadata, Object, Waiting, String, Instant)}, with further conditions.
     *
     * @param unready what an operator method would throw, such as {@link Waiting} or {@link Stalled}; null if the resource is ready
     * @return the resource as stored, or empty if nothing was written
     */
    public <T extends HasMetadata> Optional<T> reportStatus(
            T resource,
            @Nullable Object status,
            List<Condition> conditions,
            @Nullable RuntimeException unready,
            String fieldManager,
            Instant now) {
        List<Problem> problems = unready == null ? List.of() : List.of(toProblem(unready));
        return new StatusWriter<>(apiClient, Kind.of(resource), fieldManager)
                .write(resource, status, conditions, problems, now)
                .updated();
    }

    private static Problem toProblem(RuntimeException cause) {
        String message = String.valueOf(cause.getMessage());
        return switch (cause) {
            case Waiting waiting -> new Problem(null, Problem.Severity.WAITING, waiting.reason(), message);
            case Stalled stalled -> new Problem(null, Problem.Severity.STALLED, stalled.reason(), message);
            default -> new Problem(null, Problem.Severity.FAILED, "Failed", Messages.describe(cause));
        };
    }

    /**
     * Sends a GET request and deserializes the response.
     *
     * @param path with its query, such as {@code /api/v1/pods?limit=100}
     * @param response {@code JsonNode} preserves every field
     */
    public <R> R read(String path, Class<R> response) {
        return apiClient.read(path, JSON_MEDIA_TYPE, response);
    }

    /** Sends a GET request and returns the JSON response as the server sent it. */
    public byte[] readBytes(String path) {
        return apiClient.readBytes(path, JSON_MEDIA_TYPE);
    }

    /** Like {@link #read(String, Class)}, with an {@code Accept} header, such as that for a table or only metadata. */
    public <R> R read(String path, String accept, Class<R> response) {
        return apiClient.read(path, accept, response);
    }

    /** Like {@link #readBytes(String)}, with an {@code Accept} header. */
    public byte[] readBytes(String path, String accept) {
        return apiClient.readBytes(path, accept);
    }

    /** Sends a GET request and streams the JSON response in constant memory. The caller closes the stream. */
    public InputStream open(String path) {
        return apiClient.open(path, JSON_MEDIA_TYPE);
    }

    /**
     * Sends a mutating request and deserializes the response.
     *
     * @param contentType such as {@code application/merge-patch+json}
     * @param body serialized as JSON
     */
    public <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> response) {
        return apiClient.send(method, path, contentType, body, response);
    }

    /** Sends a mutating request whose response has the representation that {@code accept} names, such as metadata only. */
    public <R> R send(
            String method, String path, String contentType, @Nullable Object body, String accept, Class<R> response) {
        return apiClient.send(method, path, contentType, body, accept, response);
    }

    /** Sends a mutating request and discards the response. */
    public void send(String method, String path, String contentType, @Nullable Object body) {
        apiClient.sendIgnoringResponse(method, path, contentType, body);
    }

    /** Returns a value as it would be sent to the API server. */
    public JsonNode toTree(@Nullable Object value) {
        return apiClient.valueTree(value);
    }

    /** Deserializes a value as if the API server had sent it. */
    public <T> T fromTree(JsonNode tree, Class<T> type) {
        return apiClient.value(tree, type);
    }

    private static @Nullable String requireNamespace(HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        if (namespace == null && Kind.of(object).namespaced()) {
            throw new IllegalArgumentException(Kind.describe(object) + " has no metadata.namespace");
        }
        return namespace;
    }
}
