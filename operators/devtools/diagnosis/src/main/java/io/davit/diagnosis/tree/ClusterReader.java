package io.davit.diagnosis.tree;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.PathSegment;
import io.davit.operator.runtime.discovery.Discovery;
import io.davit.operator.runtime.discovery.ServerResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads objects of any kind, and keeps track of what it could not read. It never writes. */
public final class ClusterReader {

    private static final int MAX_CONCURRENT_REQUESTS = 8;
    private static final int MAX_NAMED_KINDS = 6;
    private static final String JSON = "application/json";
    private static final String METADATA = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1," + JSON;

    /** Puts the kinds that everyone knows, such as pods, first. */
    private static final Comparator<String> SHORTEST_FIRST =
            Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());

    /** Reads that have failed in the same place, for the same reason. */
    private record Gap(String scope, String cause) {}

    private record Query(ServerResource type, @Nullable String namespace, String labelSelector) {}

    private final ApiClient api;
    private final Discovery discovery;
    private final Map<Gap, SortedSet<String>> gaps = new LinkedHashMap<>();
    private final Map<Query, List<HasMetadata>> metadataLists = new ConcurrentHashMap<>();

    public ClusterReader(ApiClient api) {
        this.api = api;
        this.discovery = Discovery.read(api::read);
        discovery.failedGroupVersions().keySet().forEach(group -> addGap(group, null, "their API is unavailable"));
    }

    public ApiClient api() {
        return api;
    }

    /** Returns the preferred version of a kind, whichever version {@code apiVersion} has. */
    public Optional<ServerResource> findType(String apiVersion, String kind) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        return discovery.resources().stream()
                .filter(each -> each.group().equals(group) && each.kind().equals(kind))
                .findFirst();
    }

    public ServerResource coreType(String kind) {
        return findType("v1", kind).orElseThrow(() -> new IllegalStateException("the API server has no kind " + kind));
    }

    /** Returns the kinds whose objects can belong to a resource. */
    List<ServerResource> ownableTypes() {
        return discovery.resources().stream()
                .filter(each ->
                        each.supportsVerbs("list", "watch") && !each.plural().equals("events"))
                .toList();
    }

    /**
     * Reads an object; of a Secret, only the metadata.
     *
     * @throws KubernetesClientException unless it is known whether the object exists
     */
    public Optional<LiveObject> get(ServerResource type, Key key) {
        return get(type, key, type.groupResource().equals("secrets.") ? METADATA : JSON);
    }

    /** Reads a whole object. If that fails, it records a gap. */
    public Optional<LiveObject> tryGetWithData(ServerResource type, Key key) {
        try {
            return get(type, key, JSON);
        } catch (KubernetesClientException e) {
            addGap(type, key, e);
            return Optional.empty();
        }
    }

    private Optional<LiveObject> get(ServerResource type, Key key, String accept) {
        if (!PathSegment.isValid(key.name())) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    toObject(type, api.read(type.path(key.namespace(), key.name()), accept, JsonNode.class)));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Lists whole objects. If that fails, it records a gap. */
    public List<LiveObject> tryList(ServerResource type, String namespace) {
        try {
            return api.read(type.path(namespace), JSON, JsonNode.class)
                    .path("items")
                    .valueStream()
                    .map(item -> toObject(type, item))
                    .toList();
        } catch (KubernetesClientException e) {
            addGap(nameOf(type), "in namespace " + namespace, describe(e));
            return List.of();
        }
    }

    /**
     * Lists metadata, once for each query. If that fails, it records a gap.
     *
     * @param namespace null for all
     */
    List<HasMetadata> tryListMetadata(ServerResource type, @Nullable String namespace, String labelSelector) {
        Query query = new Query(type, namespace, labelSelector);
        List<HasMetadata> objects = metadataLists.get(query);
        if (objects == null) {
            try {
                objects = listMetadata(type, namespace, "labelSelector", labelSelector);
            } catch (KubernetesClientException e) {
                addGap(
                        nameOf(type),
                        namespace == null ? "across the cluster" : "in namespace " + namespace,
                        describe(e));
                objects = List.of();
            }
            metadataLists.put(query, objects);
        }
        return objects;
    }

    /** @param parameter {@code labelSelector} or {@code fieldSelector} */
    public List<HasMetadata> listMetadata(
            ServerResource type, @Nullable String namespace, String parameter, String selector) {
        String path =
                type.path(namespace) + "?" + parameter + "=" + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        return List.copyOf(api.list(path, PartialObjectMetadata.class, each -> {
                    each.getMetadata().setManagedFields(null);
                    return each;
                })
                .items());
    }

    /** Describes each read that has failed, such as {@code secrets in namespace shop: you lack the permission}. */
    public synchronized List<String> gaps() {
        List<String> lines = new ArrayList<>();
        gaps.forEach((gap, names) -> lines.add(String.join(
                        ", ", names.stream().limit(MAX_NAMED_KINDS).toList())
                + (names.size() > MAX_NAMED_KINDS ? " and %d more".formatted(names.size() - MAX_NAMED_KINDS) : "")
                + (gap.scope().isEmpty() ? "" : " " + gap.scope()) + ": " + gap.cause()));
        return lines.stream().sorted().toList();
    }

    void addGap(ServerResource type, Key key, KubernetesClientException cause) {
        addGap(type.kind() + " " + key, null, describe(cause));
    }

    private synchronized void addGap(String what, @Nullable String scope, String cause) {
        gaps.computeIfAbsent(
                        new Gap(Objects.requireNonNullElse(scope, ""), cause), any -> new TreeSet<>(SHORTEST_FIRST))
                .add(what);
    }

    public static String describe(KubernetesClientException failure) {
        if (failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            return "you lack the permission";
        }
        return failure.getStatus() != null && failure.getStatus().getMessage() != null
                ? failure.getStatus().getMessage()
                : Causes.describe(failure);
    }

    /** Maps the items with a few concurrent requests, and keeps their order. */
    public static <T, R> List<R> inParallel(List<T> items, Function<T, R> request) {
        try (ExecutorService executor = Executors.newFixedThreadPool(
                MAX_CONCURRENT_REQUESTS, Thread.ofVirtual().factory())) {
            List<CompletableFuture<R>> results = items.stream()
                    .map(item -> CompletableFuture.supplyAsync(() -> request.apply(item), executor))
                    .toList();
            return results.stream().map(CompletableFuture::join).toList();
        }
    }

    private static String nameOf(ServerResource type) {
        return type.group().isEmpty() ? type.plural() : type.groupResource();
    }

    /** The items of a list have no kind, and metadata has that of its wrapper. */
    private static LiveObject toObject(ServerResource type, JsonNode json) {
        ObjectNode object =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "").put("kind", "");
        object.setAll((ObjectNode) json);
        return new LiveObject(type, object.put("apiVersion", type.apiVersion()).put("kind", type.kind()));
    }
}
