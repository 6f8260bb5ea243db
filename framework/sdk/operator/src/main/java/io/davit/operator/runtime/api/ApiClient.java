package io.davit.operator.runtime.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.schedule.Platform;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.CustomResource;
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
    private static final long TARGET_PAGE_BYTES = 4 << 20;

    static final String APPLY_PATCH_MEDIA_TYPE = "application/apply-patch+yaml";
    private static final String MERGE_PATCH_MEDIA_TYPE = "application/merge-patch+json";
    private static final String JSON_MEDIA_TYPE = "application/json";

    private final RequestSender requestSender;
    private final KubernetesJson kubernetesJson;
    private final AppliedFields appliedFields;
    private final Reachability reachabilityProbe;
    private final RecentObjects recentObjects;
    private final Map<CacheId, WriteResponseDecoder<?>> writeResponseDecoders;
    private final @Nullable String cacheFieldManager;
    private final Supplier<String> lastRewind;

    private record CacheId(Class<?> type, String manager) {}

    /**
     * @param timeout the request timeout
     */
    public ApiClient(KubernetesClient client, KubernetesJson kubernetesJson, Duration timeout) {
        this(client, kubernetesJson, timeout, Platform.SYSTEM);
    }

    public ApiClient(KubernetesClient client, KubernetesJson kubernetesJson, Duration timeout, Platform platform) {
        this(client, kubernetesJson, timeout, platform, RequestSupervisor.NONE, new RecentObjects(platform));
    }

    private ApiClient(
            KubernetesClient client,
            KubernetesJson kubernetesJson,
            Duration timeout,
            Platform platform,
            RequestSupervisor supervisor,
            RecentObjects recentObjects) {
        this(
                new RequestSender(client, kubernetesJson.mapper(), timeout, supervisor),
                kubernetesJson,
                new Reachability(platform),
                recentObjects,
                new ConcurrentHashMap<>(),
                null,
                () -> "");
    }

    private ApiClient(
            RequestSender requestSender,
            KubernetesJson kubernetesJson,
            Reachability reachabilityProbe,
            RecentObjects recentObjects,
            Map<CacheId, WriteResponseDecoder<?>> writeResponseDecoders,
            @Nullable String cacheFieldManager,
            Supplier<String> lastRewind) {
        this.requestSender = requestSender;
        this.kubernetesJson = kubernetesJson;
        this.appliedFields = new AppliedFields(kubernetesJson.mapper());
        this.reachabilityProbe = reachabilityProbe;
        this.recentObjects = recentObjects;
        this.writeResponseDecoders = writeResponseDecoders;
        this.cacheFieldManager = cacheFieldManager;
        this.lastRewind = lastRewind;
    }

    /** Returns a copy that sends its requests with another client. */
    public ApiClient through(KubernetesClient other) {
        return new ApiClient(
                requestSender.withClient(other),
                kubernetesJson,
                reachabilityProbe,
                recentObjects,
                writeResponseDecoders,
                cacheFieldManager,
                lastRewind);
    }

    /** Returns a client for another cluster, which shares only the serialization, the platform and a memory budget with this one. */
    public ApiClient forCluster(KubernetesClient client, Duration timeout, RequestSupervisor supervisor) {
        return new ApiClient(client, kubernetesJson, timeout, platform(), supervisor, recentObjects);
    }

    public Duration requestTimeout() {
        return requestSender.timeout();
    }

    /** Returns a copy for an API server that tells its {@link #lastRewind}. */
    public ApiClient withLastRewind(Supplier<String> source) {
        return new ApiClient(
                requestSender,
                kubernetesJson,
                reachabilityProbe,
                recentObjects,
                writeResponseDecoders,
                cacheFieldManager,
                source);
    }

    /** Returns an ID that changes whenever the server's store may have gone back in time; empty if none is known. */
    public String lastRewind() {
        return lastRewind.get();
    }

    /** Returns the platform on which the users of this client run. */
    public Platform platform() {
        return reachabilityProbe.platform();
    }

    public RecentObjects recentObjects() {
        return recentObjects;
    }

    /** Returns the namespace of the pod or of the kubeconfig's context. */
    public String namespace() {
        return Objects.requireNonNullElse(requestSender.client().getNamespace(), "default");
    }

    /** Returns a copy that sends only its reads to the API server. */
    public ApiClient withWriteHandler(WriteHandler handler) {
        return new ApiClient(
                requestSender.withWriteHandler(handler),
                kubernetesJson,
                reachabilityProbe,
                recentObjects,
                writeResponseDecoders,
                cacheFieldManager,
                lastRewind);
    }

    /**
     * Returns a copy for the caches that track this field manager's applied fields, and for writes to their objects. The
     * response to a patch and its watch event {@linkplain WriteResponseDecoder may be one instance}, which must not be modified.
     */
    public ApiClient withCacheFieldManager(String manager) {
        return new ApiClient(
                requestSender,
                kubernetesJson,
                reachabilityProbe,
                recentObjects,
                writeResponseDecoders,
                manager,
                lastRewind);
    }

    /** The mode of a server-side apply. */
    public enum Mode {
        WRITE,
        DRY_RUN
    }

    /** Returns the object as the JSON tree that is sent to the API server. */
    public ObjectNode tree(HasMetadata object) {
        return kubernetesJson.mapper().valueToTree(object);
    }

    /** Returns the tree from which to compute a digest that is stored. It does not tell an omitted list from an empty one. */
    public JsonNode treeWithEmptyLists(HasMetadata object) {
        return kubernetesJson.treeWithEmptyLists(object);
    }

    public JsonNode valueTree(@Nullable Object value) {
        return kubernetesJson.mapper().valueToTree(value);
    }

    public Scheme scheme() {
        return Scheme.of(mapper());
    }

    ObjectMapper mapper() {
        return kubernetesJson.mapper();
    }

    <T> T copy(Object object, Class<T> type) {
        return kubernetesJson.mapper().convertValue(object, type);
    }

    /** Deserializes a JSON tree. */
    public <T> T value(JsonNode tree, Class<T> type) {
        return kubernetesJson.mapper().convertValue(tree, type);
    }

    /** Sends a forced server-side apply, which takes ownership of conflicting fields. */
    public <T extends HasMetadata> T apply(Kind<T> kind, ObjectNode object, String manager, Mode mode) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "?force=true&fieldManager=" + urlEncode(manager) + (mode == Mode.DRY_RUN ? "&dryRun=All" : "");
        return observed(patch(path + query, APPLY_PATCH_MEDIA_TYPE, object, kind), manager);
    }

    /** Applies the status subresource. */
    public <T extends HasMetadata> T applyStatus(Kind<T> kind, ObjectNode object, String manager) {
        JsonNode metadata = object.path("metadata");
        String path = kind.path(
                metadata.path("namespace").asText(null), metadata.path("name").asText());
        String query = "/status?force=true&fieldManager=" + urlEncode(manager);
        return observed(patch(path + query, APPLY_PATCH_MEDIA_TYPE, object, kind), manager);
    }

    /** Sends a JSON merge patch. */
    public <T extends HasMetadata> T merge(Kind<T> kind, ObjectMeta objectMeta, ObjectNode patch, String manager) {
        String path =
                kind.path(objectMeta.getNamespace(), objectMeta.getName()) + "?fieldManager=" + urlEncode(manager);
        return observed(patch(path, MERGE_PATCH_MEDIA_TYPE, patch, kind), manager);
    }

    /** Sends a JSON merge patch to the status subresource. */
    public <T extends HasMetadata> T mergeStatus(
            Kind<T> kind, ObjectMeta objectMeta, ObjectNode patch, String manager) {
        String path = kind.path(objectMeta.getNamespace(), objectMeta.getName()) + "/status?fieldManager="
                + urlEncode(manager);
        return observed(patch(path, MERGE_PATCH_MEDIA_TYPE, patch, kind), manager);
    }

    private <T extends HasMetadata> T patch(String path, String contentType, ObjectNode body, Kind<T> kind) {
        WriteResponseDecoder<T> sharedDecoder = writeResponseDecoder(kind.type());
        RequestSender.BodyParser<T> bodyParser = sharedDecoder == null
                ? bodyDecoder(kind)
                : response -> sharedDecoder.decode(response, 0, response.length);
        Supplier<T> request = () -> requestSender.parseResponse(
                "PATCH", path, requestSender.sendForBytes("PATCH", path, contentType, body), bodyParser);
        return sharedDecoder == null ? request.get() : sharedDecoder.trackWrite(request);
    }

    @SuppressWarnings("unchecked")
    private <T extends HasMetadata> @Nullable WriteResponseDecoder<T> writeResponseDecoder(Class<T> type) {
        if (cacheFieldManager == null) {
            return null;
        }
        return (WriteResponseDecoder<T>) writeResponseDecoders.computeIfAbsent(
                new CacheId(type, cacheFieldManager),
                id -> new WriteResponseDecoder<T>((source, offset, length) ->
                        observed(decoder(type).decodeForCache(source, offset, length), id.manager())));
    }

    private <T extends HasMetadata> RequestSender.BodyParser<T> bodyDecoder(Kind<T> kind) {
        return body -> decoder(kind.type()).decode(body, 0, body.length);
    }

    <T extends HasMetadata> ObjectDecoder<T> decoder(Class<T> type) {
        return new ObjectDecoder<>(kubernetesJson.mapper(), type);
    }

    /** Deletes the object with a UID precondition. Succeeds if it is already deleted. */
    public void delete(HasMetadata object) {
        ObjectMeta meta = object.getMetadata();
        DeleteOptions options = new DeleteOptions();
        options.setPropagationPolicy("Background");
        options.setPreconditions(new Preconditions(null, meta.getUid()));
        try {
            send(
                    "DELETE",
                    Kind.of(object).path(meta.getNamespace(), meta.getName()),
                    JSON_MEDIA_TYPE,
                    options,
                    JsonNode.class);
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
            sendIgnoringResponse(
                    "DELETE", Kind.of(object).path(meta.getNamespace(), meta.getName()), JSON_MEDIA_TYPE, options);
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
                || isDuplicateNodePort(rejection)
                || Stream.of("failed to create typed patch object", "request is too large", "larger than max")
                        .anyMatch(message::contains);
    }

    /** kube-apiserver reports this mistake in an update of a Service as an internal error, without a cause. */
    public static boolean isDuplicateNodePort(KubernetesClientException rejection) {
        return rejection.getCode() == 500
                && String.valueOf(rejection.getMessage()).contains("duplicate nodePort");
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
            return Optional.of(requestSender.read(kind.path(namespace, name), JSON_MEDIA_TYPE, bodyDecoder(kind)));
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
     * @param transform returns the part to keep; the rest can be garbage collected after each page
     */
    public <T extends HasMetadata> ListResult<T> list(String path, Class<T> type, UnaryOperator<T> transform) {
        List<T> items = new ArrayList<>();
        String resourceVersion = forEach(path, type, PAGE_SIZE, (item, source) -> items.add(transform.apply(item)));
        return new ListResult<>(resourceVersion, items);
    }

    /**
     * Passes each object of a collection and its JSON to the action, holding one page at a time.
     *
     * @param firstPageSize the number of objects to request before their size is known
     * @return the list's {@code resourceVersion}
     */
    public <T extends HasMetadata> String forEach(
            String path, Class<T> type, long firstPageSize, BiConsumer<T, ByteBuffer> action) {
        long limit = firstPageSize;
        String continueToken = "";
        ListPage<T> page;
        do {
            String part = pagePath(path, limit, continueToken);
            page = requestSender.readCompressed(
                    part, acceptHeader(type, "List"), body -> ListPage.read(body, kubernetesJson.mapper(), type));
            long bytes = 1;
            for (int i = 0; i < page.items().size(); i++) {
                bytes += page.itemSources().get(i).remaining();
                action.accept(page.items().get(i), page.itemSources().get(i));
            }
            if (!page.items().isEmpty()) {
                limit = Math.clamp(TARGET_PAGE_BYTES * page.items().size() / bytes, 1, PAGE_SIZE);
            }
            continueToken = Objects.requireNonNullElse(page.metadata().getContinue(), "");
        } while (!continueToken.isEmpty());
        return page.metadata().getResourceVersion();
    }

    /** Like {@link #forEach}, but slower, and in constant memory however the sizes of the objects vary. */
    public <T extends HasMetadata> String stream(String path, Class<T> type, BiConsumer<T, ByteBuffer> action)
            throws IOException {
        String continueToken = "";
        ListMeta metadata;
        do {
            try (InputStream body = open(pagePath(path, PAGE_SIZE, continueToken), acceptHeader(type, "List"))) {
                metadata = ListStream.read(body, kubernetesJson.mapper(), type, action);
            }
            continueToken = Objects.requireNonNullElse(metadata.getContinue(), "");
        } while (!continueToken.isEmpty());
        return metadata.getResourceVersion();
    }

    private static String pagePath(String path, long limit, String continueToken) {
        return withQuery(
                path, "limit=" + limit + (continueToken.isEmpty() ? "" : "&continue=" + urlEncode(continueToken)));
    }

    /**
     * Watches a collection. Only the managed fields of apply operations are guaranteed to be present.
     *
     * @param resourceVersion the {@code resourceVersion} at which the watch starts
     * @param timeout the server-side timeout
     */
    public <T extends HasMetadata> WatchStream<T> watch(
            String path, Class<T> type, String resourceVersion, Duration timeout) {
        String query = "watch=true&allowWatchBookmarks=true&resourceVersion=%s&timeoutSeconds=%d"
                .formatted(urlEncode(resourceVersion), timeout.toSeconds());
        requestSender.supervisor().beforeWatch();
        WriteResponseDecoder<T> shared = writeResponseDecoder(type);
        return new WatchStream<>(
                requestSender.openStream(withQuery(path, query), acceptHeader(type, ""), timeout),
                kubernetesJson.mapper(),
                type,
                shared == null ? null : new StatusEventDecoder<>(type, mapper(), recentObjects, shared::decode));
    }

    private static String acceptHeader(Class<?> type, String suffix) {
        return type == PartialObjectMetadata.class
                ? "application/json;as=PartialObjectMetadata" + suffix + ";g=meta.k8s.io;v=v1,application/json"
                : JSON_MEDIA_TYPE;
    }

    private static String withQuery(String path, String query) {
        return path + (path.contains("?") ? "&" : "?") + query;
    }

    /** Blocks until the API server has responded to any request since the given {@link Platform#nanoTime()}. */
    public void awaitReachable(long sinceNanos) throws InterruptedException {
        reachabilityProbe.awaitResponse(
                sinceNanos, requestSender.client().getMasterUrl(), () -> readBytes("/version", JSON_MEDIA_TYPE));
    }

    /** Replaces the object's managed fields with a digest of the fields that the manager applied. */
    public <T extends HasMetadata> T observed(T object, String manager) {
        ObservedMeta meta = ObservedMeta.of(object);
        List<ManagedFieldsEntry> managedFields = meta.getManagedFields();
        if (managedFields != null && !managedFields.isEmpty()) {
            if (object instanceof CustomResource<?, ?>) {
                meta.recordStatusManagers(StatusManagers.of(object));
            }
            meta.setManagedFields(null); // first, because the digest serializes the object
            meta.recordAppliedDigest(appliedFields.computeDigest(object, managedFields, manager));
            meta.recordOtherAppliers(AppliedFields.findOtherAppliers(managedFields, manager));
        }
        return object;
    }

    /**
     * Sends a GET request to an arbitrary path and deserializes the response.
     *
     * @param accept such as {@code application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1}
     */
    public <R> R read(String path, String accept, Class<R> response) {
        return requestSender.read(path, accept, body -> kubernetesJson.mapper().readValue(body, response));
    }

    /** Sends a GET request and returns the raw response body. */
    public byte[] readBytes(String path, String accept) {
        return requestSender.read(path, accept);
    }

    /** Sends a GET request and streams the response, which may not fit into memory. The caller closes the stream. */
    public InputStream open(String path, String accept) {
        return new ResponseBody(requestSender.openStream(path, accept, Duration.ZERO));
    }

    /** Sends an arbitrary mutating request. */
    public <R> R send(String method, String path, String contentType, @Nullable Object body, Class<R> response) {
        return requestSender.send(method, path, contentType, body, response);
    }

    public <R> R send(
            String method, String path, String contentType, @Nullable Object body, String accept, Class<R> response) {
        return requestSender.send(method, path, contentType, body, accept, response);
    }

    /** Sends a mutating request without parsing the response. */
    public void sendIgnoringResponse(String method, String path, String contentType, @Nullable Object body) {
        requestSender.sendForBytes(method, path, contentType, body);
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
