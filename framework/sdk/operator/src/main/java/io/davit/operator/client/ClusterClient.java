package io.davit.operator.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String JSON = "application/json";

    private final ApiClient api;

    ClusterClient(ApiClient api) {
        this.api = api;
    }

    /** Returns a client that uses the connections and credentials of another, with a request timeout of 30 seconds. */
    public static ClusterClient of(KubernetesClient client) {
        return of(client, TIMEOUT);
    }

    /** Returns a client that uses the connections and credentials of another. */
    public static ClusterClient of(KubernetesClient client, Duration requestTimeout) {
        return new ClusterClient(new ApiClient(client, new KubernetesJson(), requestTimeout));
    }

    /** Returns the resources that the API server offers, from aggregated discovery. */
    public ApiResources discover() {
        Discovery discovery = Discovery.read(api);
        return new ApiResources(
                discovery.resources().stream().map(ApiResource::of).toList(), discovery.failed());
    }

    /**
     * Returns an object with its managed fields, or empty if it does not exist.
     *
     * @param namespace null for a cluster-scoped kind
     * @throws KubernetesClientException also if the class cannot represent the object
     */
    public <T extends HasMetadata> Optional<T> get(Class<T> kind, @Nullable String namespace, String name) {
        return api.get(Kind.of(kind), namespace, name);
    }

    /**
     * Lists objects, using pagination. An object that the class cannot represent has only its metadata and readable
     * fields, and cannot be written back.
     *
     * @param namespace null for all namespaces
     */
    public <T extends HasMetadata> Stream<T> list(Class<T> kind, @Nullable String namespace) {
        return api.list(Kind.of(kind), namespace == null ? Set.of() : Set.of(namespace));
    }

    /** Creates an object in the namespace that its metadata names, and returns it as stored. */
    public <T extends HasMetadata> T create(T object) {
        Kind<T> kind = Kind.of(object);
        return api.send("POST", kind.path(namespace(object)), JSON, object, kind.type());
    }

    /** Replaces an object, and returns it as stored. Its {@code resourceVersion} is a precondition. */
    public <T extends HasMetadata> T update(T object) {
        Kind<T> kind = Kind.of(object);
        String path = kind.path(namespace(object), object.getMetadata().getName());
        return api.send("PUT", path, JSON, object, kind.type());
    }

    /** Deletes an object, but never a replacement with the same name. Succeeds if it is already deleted. */
    public void delete(HasMetadata object) {
        api.delete(object);
    }

    /** Applies exactly these status fields with server-side apply, overriding conflicts, and returns the resource. */
    public <T extends HasMetadata> T applyStatus(T resource, Object status, String fieldManager) {
        Kind<T> kind = Kind.of(resource);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        ObjectNode metadata =
                body.putObject("metadata").put("name", resource.getMetadata().getName());
        if (kind.namespaced()) {
            metadata.put("namespace", namespace(resource));
        }
        body.set("status", toTree(status));
        return api.applyStatus(kind, body, fieldManager);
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
        List<Problem> problems = unready == null
                ? List.of()
                : List.of(new Problem(
                        null, Problem.Severity.WAITING, unready.reason(), String.valueOf(unready.getMessage())));
        new StatusWriter<>(api, Kind.of(resource), fieldManager).write(resource, status, List.of(), problems, now);
    }

    /**
     * Sends a GET request and deserializes the response.
     *
     * @param path with its query, such as {@code /api/v1/pods?limit=100}
     * @param response {@code JsonNode} preserves every field
     */
    public <R> R read(String path, Class<R> response) {
        return api.read(path, JSON, response);
    }

    /** Sends a GET request and returns the JSON response as the server sent it. */
    public byte[] readBytes(String path) {
        return api.readBytes(path, JSON);
    }

    /** Sends a GET request and streams the JSON response in constant memory. The caller closes the stream. */
    public InputStream open(String path) {
        return api.open(path, JSON);
    }

    /**
     * Sends a mutating request and deserializes the response.
     *
     * @param contentType such as {@code application/merge-patch+json}
     * @param body serialized as JSON
     */
    public <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> response) {
        return api.send(method, path, contentType, body, response);
    }

    /** Sends a mutating request and discards the response. */
    public void send(String method, String path, String contentType, @Nullable Object body) {
        api.tell(method, path, contentType, body);
    }

    /** Returns a value as it would be sent to the API server. */
    public JsonNode toTree(@Nullable Object value) {
        return api.valueTree(value);
    }

    /** Deserializes a value as if the API server had sent it. */
    public <T> T fromTree(JsonNode tree, Class<T> type) {
        return api.value(tree, type);
    }

    private static @Nullable String namespace(HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        if (namespace == null && Kind.of(object).namespaced()) {
            throw new IllegalArgumentException(Kind.describe(object) + " has no metadata.namespace");
        }
        return namespace;
    }
}
