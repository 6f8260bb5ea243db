package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes single objects. Every answer is an object whose metadata are {@link ObservedMeta}. Lists, watches and patches
 * return a placeholder for an object that is {@link Unreadable}.
 *
 * <p>Whatever the server refuses is a {@link KubernetesClientException} with its code.
 */
public final class ApiClient {

    private static final long PAGE = 500;
    static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";
    private static final String JSON = "application/json";

    private final Requests requests;
    private final KubernetesJson json;
    private final AppliedFields applied;
    private final Reachability reachability;

    /** @param timeout how long the server may take for an answer */
    public ApiClient(KubernetesClient client, KubernetesJson json, Duration timeout) {
        this(new Requests(client, json.mapper(), timeout), json, new Reachability());
    }

    private ApiClient(Requests requests, KubernetesJson json, Reachability reachability) {
        this.requests = requests;
        this.json = json;
        this.applied = new AppliedFields(json.mapper());
        this.reachability = reachability;
    }

    /** The same server through another client. */
    public ApiClient through(KubernetesClient other) {
        return new ApiClient(requests.through(other), json, reachability);
    }

    /** How an object is applied. */
    public enum Mode {
        WRITE,
        DRY_RUN
    }

    /** As a tree of JSON, as the API server gets it. */
    public ObjectNode tree(HasMetadata object) {
        return json.mapper().valueToTree(object);
    }

    public JsonNode valueTree(@Nullable Object value) {
        return json.mapper().valueToTree(value);
    }

    /** Reads a tree of JSON. */
    public <T> T value(JsonNode tree, Class<T> type) {
        return json.mapper().convertValue(tree, type);
    }

    /** Applies the object; fields of other managers are taken over. */
    public <T extends HasMetadata> T apply(Kind<T> kind, ObjectNode object, String manager, Mode mode) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "?force=true&fieldManager=" + encoded(manager) + (mode == Mode.DRY_RUN ? "&dryRun=All" : "");
        return observed(patch(path + query, APPLY, object, kind), manager);
    }

    /** Applies the status alone. */
    public <T extends HasMetadata> T applyStatus(Kind<T> kind, ObjectNode object, String manager) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "/status?force=true&fieldManager=" + encoded(manager);
        return observed(patch(path + query, APPLY, object, kind), manager);
    }

    /** Changes these fields of an object with a JSON merge patch. */
    public <T extends HasMetadata> T merge(Kind<T> kind, ObjectMeta of, ObjectNode patch, String manager) {
        String path = kind.path(of.getNamespace(), of.getName()) + "?fieldManager=" + encoded(manager);
        return observed(patch(path, MERGE, patch, kind), manager);
    }

    private <T extends HasMetadata> T patch(String path, String contentType, ObjectNode body, Kind<T> kind) {
        return requests.parsed("PATCH", path, requests.tell("PATCH", path, contentType, body), decoding(kind));
    }

    private <T extends HasMetadata> Requests.Reading<T> decoding(Kind<T> kind) {
        return body -> new ObjectDecoder<>(json.mapper(), kind.type()).decode(body, 0, body.length);
    }

    /** Deletes the object unless it was replaced by another one of its name. It may be gone already. */
    public void delete(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy("Background");
        options.setPreconditions(new Preconditions(null, meta.getUid()));
        try {
            send("DELETE", Kind.of(object).path(meta.getNamespace(), meta.getName()), JSON, options, JsonNode.class);
        } catch (KubernetesClientException e) {
            if (!isGone(object, e)) {
                throw e;
            }
        }
    }

    /**
     * Deletes the object only if it has not changed since it was read. It may be gone already.
     *
     * @return false if it has changed, so that the reason to delete it may no longer hold
     */
    public boolean deleteUnchanged(HasMetadata object, DeletionPropagation propagation) {
        ObjectMeta meta = object.getMetadata();
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy(propagation.toString());
        options.setPreconditions(new Preconditions(meta.getResourceVersion(), meta.getUid()));
        try {
            tell("DELETE", Kind.of(object).path(meta.getNamespace(), meta.getName()), JSON, options);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != 404 && e.getCode() != 409) {
                throw e;
            }
            return e.getCode() == 404;
        }
    }

    /**
     * Whether a write was rejected for its content. Server-side apply reports an undeclared field or a value of the wrong type, and etcd an object
     * that is too large, as an internal error.
     */
    public static boolean isInvalid(KubernetesClientException rejection) {
        String message = String.valueOf(rejection.getMessage());
        return Set.of(400, 413, 422).contains(rejection.getCode())
                || Stream.of("failed to create typed patch object", "request is too large", "larger than max")
                        .anyMatch(message::contains);
    }

    /** Whether a write was refused because its object is gone or replaced. A conflict alone is no sign of that, so the server is asked. */
    public boolean isGone(HasMetadata object, KubernetesClientException refusal) {
        return refusal.getCode() == 404 || (refusal.getCode() == 409 && !exists(object));
    }

    private boolean exists(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        return find(Kind.of(object), meta.getNamespace(), meta.getName())
                .filter(found -> found.getMetadata().getUid().equals(meta.getUid()))
                .isPresent();
    }

    /**
     * The object as it is on the server now, with its managed fields.
     *
     * @throws KubernetesClientException also if the object is {@link Unreadable}
     */
    public <T extends HasMetadata> Optional<T> get(Kind<T> kind, @Nullable String namespace, String name) {
        return find(kind, namespace, name).map(Unreadable::requireReadable);
    }

    /** The same, with a placeholder for an {@link Unreadable} object. */
    public <T extends HasMetadata> Optional<T> find(Kind<T> kind, @Nullable String namespace, String name) {
        if (!PathSegment.isValid(name) || (kind.namespaced() && namespace != null && !PathSegment.isValid(namespace))) {
            return Optional.empty();
        }
        try {
            return Optional.of(requests.read(kind.path(namespace, name), JSON, decoding(kind)));
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Every object of the kind in these namespaces, or in all if there are none. */
    public <T extends HasMetadata> Stream<T> list(Kind<T> kind, Set<String> namespaces) {
        Stream<String> paths = namespaces.isEmpty() || !kind.namespaced()
                ? Stream.of(kind.path(null))
                : namespaces.stream().map(kind::path);
        return paths.flatMap(path -> list(path, kind.type()).items().stream());
    }

    /**
     * Everything that a path lists, read in pages.
     *
     * @param path may have a query, such as a selector
     * @param type with {@link PartialObjectMetadata} the server sends the metadata alone, whatever the kind
     */
    public <T extends HasMetadata> Listing<T> list(String path, Class<T> type) {
        return list(path, type, UnaryOperator.identity());
    }

    /**
     * The same, for callers who keep less of each object.
     *
     * @param reduction what is kept; the rest is garbage as soon as its page is read
     */
    public <T extends HasMetadata> Listing<T> list(String path, Class<T> type, UnaryOperator<T> reduction) {
        List<T> items = new ArrayList<>();
        String next = "";
        Page<T> page;
        do {
            String part = with(path, "limit=" + PAGE + (next.isEmpty() ? "" : "&continue=" + encoded(next)));
            page = requests.read(part, form(type, "List"), body -> Page.read(body, json.mapper(), type));
            page.items().forEach(item -> items.add(reduction.apply(item)));
            next = Objects.requireNonNullElse(page.metadata().getContinue(), "");
        } while (!next.isEmpty());
        return new Listing<>(page.metadata().getResourceVersion(), items);
    }

    /**
     * Watches what {@link #list(String, Class)} lists. Of managed fields, only those that were applied are sure to be there.
     *
     * @param revision where the watch begins
     * @param time after which the server ends it
     */
    public <T extends HasMetadata> WatchStream<T> watch(String path, Class<T> type, String revision, Duration time) {
        String query = "watch=true&allowWatchBookmarks=true&resourceVersion=%s&timeoutSeconds=%d"
                .formatted(encoded(revision), time.toSeconds());
        return new WatchStream<>(requests.stream(with(path, query), form(type, ""), time), json.mapper(), type);
    }

    private static String form(Class<?> type, String suffix) {
        return type == PartialObjectMetadata.class
                ? "application/json;as=PartialObjectMetadata" + suffix + ";g=meta.k8s.io;v=v1,application/json"
                : JSON;
    }

    private static String with(String path, String query) {
        return path + (path.contains("?") ? "&" : "?") + query;
    }

    /** Returns when the server has answered anything since this {@link System#nanoTime()}. */
    public void awaitAnswer(long since) throws InterruptedException {
        reachability.await(since, () -> readBytes("/version", JSON));
    }

    /** Puts what the manager applied, as a digest, in the place of the managed fields. */
    public <T extends HasMetadata> T observed(T object, String manager) {
        ObservedMeta meta = ObservedMeta.of(object);
        if (meta.getManagedFields() != null && !meta.getManagedFields().isEmpty()) {
            meta.applied(applied.digest(object, manager));
            meta.setManagedFields(null);
        }
        return object;
    }

    /**
     * Reads what a path answers, for whatever has no method here.
     *
     * @param accept such as {@code application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1}
     */
    public <R> R read(String path, String accept, Class<R> answer) {
        return requests.read(path, accept, body -> json.mapper().readValue(body, answer));
    }

    /** The same as bytes, for readers of their own. */
    public byte[] readBytes(String path, String accept) {
        return requests.read(path, accept);
    }

    /** The same as a stream, for responses that may not fit into memory. The caller closes it. */
    public InputStream open(String path, String accept) {
        return requests.stream(path, accept, Duration.ZERO);
    }

    /** Sends any request that changes something. */
    public <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> answer) {
        return requests.send(method, path, contentType, body, answer);
    }

    /** The same for callers who need no answer: it is not parsed. */
    public void tell(String method, String path, String contentType, @Nullable Object body) {
        requests.tell(method, path, contentType, body);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
