package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A REST client for Kubernetes objects. Returned objects have {@link ObservedMeta} as their metadata. Lists, watches
 * and patches return a placeholder for an {@link Unreadable} object.
 *
 * <p>An error response is thrown as a {@link KubernetesClientException} with its status code.
 */
public final class ApiClient {

    private static final long PAGE_SIZE = 500;

    /** The response size above which a list continues with smaller pages. */
    private static final long PAGE_BYTES = 4 << 20;

    static final String APPLY_PATCH = "application/apply-patch+yaml";
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String JSON = "application/json";

    private final RequestSender requests;
    private final KubernetesJson json;
    private final AppliedFields appliedFields;
    private final Reachability reachability;
    private final Map<CacheId, EchoDecoder<?>> echoDecoders;
    private final @Nullable String cacheManager;

    private record CacheId(Class<?> type, String manager) {}

    /**
     * @param timeout the request timeout
     */
    public ApiClient(KubernetesClient client, KubernetesJson json, Duration timeout) {
        this(
                new RequestSender(client, json.mapper(), timeout),
                json,
                new Reachability(),
                new ConcurrentHashMap<>(),
                null);
    }

    private ApiClient(
            RequestSender requests,
            KubernetesJson json,
            Reachability reachability,
            Map<CacheId, EchoDecoder<?>> echoDecoders,
            @Nullable String cacheManager) {
        this.requests = requests;
        this.json = json;
        this.appliedFields = new AppliedFields(json.mapper());
        this.reachability = reachability;
        this.echoDecoders = echoDecoders;
        this.cacheManager = cacheManager;
    }

    /** Returns a copy that sends its requests with another client. */
    public ApiClient through(KubernetesClient other) {
        return new ApiClient(requests.withClient(other), json, reachability, echoDecoders, cacheManager);
    }

    /** Returns the namespace of the pod or of the kubeconfig's context. */
    public String namespace() {
        return Objects.requireNonNullElse(requests.client().getNamespace(), "default");
    }

    /** Returns a copy that sends only its reads to the API server. */
    public ApiClient writingTo(WriteHandler handler) {
        return new ApiClient(requests.withWriteHandler(handler), json, reachability, echoDecoders, cacheManager);
    }

    /**
     * Returns a copy for the caches that track this field manager's applied fields, and for writes to their objects. The
     * response to a patch and its watch event {@linkplain EchoDecoder may be one instance}, which must not be modified.
     */
    public ApiClient forCaches(String manager) {
        return new ApiClient(requests, json, reachability, echoDecoders, manager);
    }

    /** The mode of a server-side apply. */
    public enum Mode {
        WRITE,
        DRY_RUN
    }

    /** Returns the object as the JSON tree that is sent to the API server. */
    public ObjectNode tree(HasMetadata object) {
        return json.mapper().valueToTree(object);
    }

    public JsonNode valueTree(@Nullable Object value) {
        return json.mapper().valueToTree(value);
    }

    <T> T copy(T object, Class<T> type) {
        return json.mapper().convertValue(object, type);
    }

    /** Deserializes a JSON tree. */
    public <T> T value(JsonNode tree, Class<T> type) {
        return json.mapper().convertValue(tree, type);
    }

    /** Sends a forced server-side apply, which takes ownership of conflicting fields. */
    public <T extends HasMetadata> T apply(Kind<T> kind, ObjectNode object, String manager, Mode mode) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "?force=true&fieldManager=" + encode(manager) + (mode == Mode.DRY_RUN ? "&dryRun=All" : "");
        return observed(patch(path + query, APPLY_PATCH, object, kind), manager);
    }

    /** Applies the status subresource. */
    public <T extends HasMetadata> T applyStatus(Kind<T> kind, ObjectNode object, String manager) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "/status?force=true&fieldManager=" + encode(manager);
        return observed(patch(path + query, APPLY_PATCH, object, kind), manager);
    }

    /** Sends a JSON merge patch. */
    public <T extends HasMetadata> T merge(Kind<T> kind, ObjectMeta objectMeta, ObjectNode patch, String manager) {
        String path = kind.path(objectMeta.getNamespace(), objectMeta.getName()) + "?fieldManager=" + encode(manager);
        return observed(patch(path, MERGE_PATCH, patch, kind), manager);
    }

    private <T extends HasMetadata> T patch(String path, String contentType, ObjectNode body, Kind<T> kind) {
        EchoDecoder<T> echoes = echoDecoder(kind.type());
        RequestSender.BodyParser<T> reading =
                echoes == null ? bodyDecoder(kind) : response -> echoes.decode(response, 0, response.length);
        Supplier<T> request =
                () -> requests.parse("PATCH", path, requests.sendForBytes("PATCH", path, contentType, body), reading);
        return echoes == null ? request.get() : echoes.trackWrite(request);
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> @Nullable EchoDecoder<T> echoDecoder(Class<T> type) {
        if (cacheManager == null) {
            return null;
        }
        return (EchoDecoder<T>) echoDecoders.computeIfAbsent(
                new CacheId(type, cacheManager),
                id -> new EchoDecoder<T>((source, offset, length) ->
                        observed(decoder(type).decodeForCache(source, offset, length), id.manager())));
    }

    private <T extends HasMetadata> RequestSender.BodyParser<T> bodyDecoder(Kind<T> kind) {
        return body -> decoder(kind.type()).decode(body, 0, body.length);
    }

    <T extends HasMetadata> ObjectDecoder<T> decoder(Class<T> type) {
        return new ObjectDecoder<>(json.mapper(), type);
    }

    /** Deletes the object with a UID precondition. Succeeds if it is already deleted. */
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
     * Deletes the object only if it has not changed since it was read. Succeeds if it is already deleted.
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

    /**
     * Returns whether a write failed because the object was deleted or replaced. A conflict alone does not prove that,
     * so this queries the API server.
     */
    public boolean isGone(HasMetadata object, KubernetesClientException rejection) {
        return rejection.getCode() == 404 || (rejection.getCode() == 409 && !exists(object));
    }

    private boolean exists(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        return find(Kind.of(object), meta.getNamespace(), meta.getName())
                .filter(found -> found.getMetadata().getUid().equals(meta.getUid()))
                .isPresent();
    }

    /**
     * Reads the live object, including its managed fields.
     *
     * @throws KubernetesClientException also if the object is {@link Unreadable}
     */
    public <T extends HasMetadata> Optional<T> get(Kind<T> kind, @Nullable String namespace, String name) {
        return find(kind, namespace, name).map(Unreadable::requireReadable);
    }

    /** Like {@code get}, but returns a placeholder for an {@link Unreadable} object. */
    public <T extends HasMetadata> Optional<T> find(Kind<T> kind, @Nullable String namespace, String name) {
        if (!PathSegment.isValid(name) || (kind.namespaced() && namespace != null && !PathSegment.isValid(namespace))) {
            return Optional.empty();
        }
        try {
            return Optional.of(requests.read(kind.path(namespace, name), JSON, bodyDecoder(kind)));
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Lists the objects of a kind in the given namespaces, or in all if the set is empty. */
    public <T extends HasMetadata> Stream<T> list(Kind<T> kind, Set<String> namespaces) {
        Stream<String> paths = namespaces.isEmpty() || !kind.namespaced()
                ? Stream.of(kind.path(null))
                : namespaces.stream().map(kind::path);
        return paths.flatMap(path -> list(path, kind.type()).items().stream());
    }

    /**
     * Lists a collection, using pagination.
     *
     * @param path may include a query, such as a selector
     * @param type {@link PartialObjectMetadata} requests only the metadata, for any kind
     */
    public <T extends HasMetadata> ListResult<T> list(String path, Class<T> type) {
        return list(path, type, UnaryOperator.identity());
    }

    /**
     * Lists a collection and transforms each object to save memory.
     *
     * @param reduction returns the part to keep; the rest can be garbage collected after each page
     */
    public <T extends HasMetadata> ListResult<T> list(String path, Class<T> type, UnaryOperator<T> reduction) {
        List<T> items = new ArrayList<>();
        String revision = forEach(path, type, PAGE_SIZE, (item, source) -> items.add(reduction.apply(item)));
        return new ListResult<>(revision, items);
    }

    /**
     * Passes each object of a collection and its JSON to the action, holding one page at a time.
     *
     * @param firstPage the number of objects to request before their size is known
     * @return the list's {@code resourceVersion}
     */
    public <T extends HasMetadata> String forEach(
            String path, Class<T> type, long firstPage, BiConsumer<T, ByteBuffer> action) {
        long limit = firstPage;
        String next = "";
        ListPage<T> page;
        do {
            String part = pagePath(path, limit, next);
            page = requests.readCompressed(
                    part, acceptHeader(type, "List"), body -> ListPage.read(body, json.mapper(), type));
            long bytes = 1;
            for (int i = 0; i < page.items().size(); i++) {
                bytes += page.sources().get(i).remaining();
                action.accept(page.items().get(i), page.sources().get(i));
            }
            if (!page.items().isEmpty()) {
                limit = Math.clamp(PAGE_BYTES * page.items().size() / bytes, 1, PAGE_SIZE);
            }
            next = Objects.requireNonNullElse(page.metadata().getContinue(), "");
        } while (!next.isEmpty());
        return page.metadata().getResourceVersion();
    }

    /** Like {@link #forEach}, but slower, and in constant memory however the sizes of the objects vary. */
    public <T extends HasMetadata> String stream(String path, Class<T> type, BiConsumer<T, ByteBuffer> action)
            throws IOException {
        String next = "";
        ListMeta metadata;
        do {
            try (InputStream body = open(pagePath(path, PAGE_SIZE, next), acceptHeader(type, "List"))) {
                metadata = ListStream.read(body, json.mapper(), type, action);
            }
            next = Objects.requireNonNullElse(metadata.getContinue(), "");
        } while (!next.isEmpty());
        return metadata.getResourceVersion();
    }

    private static String pagePath(String path, long limit, String next) {
        return withQuery(path, "limit=" + limit + (next.isEmpty() ? "" : "&continue=" + encode(next)));
    }

    /**
     * Watches a collection. Only the managed fields of apply operations are guaranteed to be present.
     *
     * @param revision the {@code resourceVersion} at which the watch starts
     * @param time the server-side timeout
     */
    public <T extends HasMetadata> WatchStream<T> watch(String path, Class<T> type, String revision, Duration time) {
        String query = "watch=true&allowWatchBookmarks=true&resourceVersion=%s&timeoutSeconds=%d"
                .formatted(encode(revision), time.toSeconds());
        return new WatchStream<>(
                requests.stream(withQuery(path, query), acceptHeader(type, ""), time),
                json.mapper(),
                type,
                echoDecoder(type));
    }

    private static String acceptHeader(Class<?> type, String suffix) {
        return type == PartialObjectMetadata.class
                ? "application/json;as=PartialObjectMetadata" + suffix + ";g=meta.k8s.io;v=v1,application/json"
                : JSON;
    }

    private static String withQuery(String path, String query) {
        return path + (path.contains("?") ? "&" : "?") + query;
    }

    /** Blocks until the API server has responded to any request since the given {@link System#nanoTime()}. */
    public void awaitAnswer(long since) throws InterruptedException {
        reachability.awaitResponse(since, () -> readBytes("/version", JSON));
    }

    /** Replaces the object's managed fields with a digest of the fields that the manager applied. */
    public <T extends HasMetadata> T observed(T object, String manager) {
        ObservedMeta meta = ObservedMeta.of(object);
        List<ManagedFieldsEntry> managedFields = meta.getManagedFields();
        if (managedFields != null && !managedFields.isEmpty()) {
            meta.setManagedFields(null); // first, because the digest serializes the object
            meta.recordApplied(appliedFields.digest(object, managedFields, manager));
        }
        return object;
    }

    /**
     * Sends a GET request to an arbitrary path and deserializes the response.
     *
     * @param accept such as {@code application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1}
     */
    public <R> R read(String path, String accept, Class<R> response) {
        return requests.read(path, accept, body -> json.mapper().readValue(body, response));
    }

    /** Sends a GET request and returns the raw response body. */
    public byte[] readBytes(String path, String accept) {
        return requests.read(path, accept);
    }

    /** Sends a GET request and streams the response, which may not fit into memory. The caller closes the stream. */
    public InputStream open(String path, String accept) {
        return new ResponseBody(requests.stream(path, accept, Duration.ZERO));
    }

    /** Sends an arbitrary mutating request. */
    public <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> response) {
        return requests.send(method, path, contentType, body, response);
    }

    /** Sends a mutating request without parsing the response. */
    public void tell(String method, String path, String contentType, @Nullable Object body) {
        requests.sendForBytes(method, path, contentType, body);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
