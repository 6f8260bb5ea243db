package io.davit.admission.check;

import io.davit.admission.cluster.ClusterReader;
import io.davit.admission.cluster.ServedResource;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.security.StaticToken;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An empty in-process API server for dry runs of manifests. */
final class DryRunApiServer implements AutoCloseable {

    private static final String CONTENT_TYPE_HEADER = "Content-Type";
    private static final String FIELD_MANAGER = "check";
    private static final String JSON_MEDIA_TYPE = "application/json";
    private static final String CRD_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final int HTTP_CONFLICT = 409;
    private static final int HTTP_NOT_FOUND = 404;
    private static final int MAX_POLLS = 1_000;
    private static final long POLL_INTERVAL_NANOS = 10_000_000;

    /** Admission plugins that would reject pods for referencing a class that may exist in the real cluster. */
    private static final List<String> CLUSTER_DEPENDENT_PLUGINS = List.of("Priority", "RuntimeClass");

    private final String token = UUID.randomUUID().toString();
    private final Store store = MemoryStore.create();
    private final MutatingPolicyAdmissionStep mutationStep = new MutatingPolicyAdmissionStep();
    private final DavitServer server;
    private final HttpClient client;
    private final Map<GroupVersionKind, Resource> resourcesByKind = new HashMap<>();

    DryRunApiServer() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withMaxObjectMemory(0)
                .withTokens(List.of(
                        new StaticToken(token, new Caller("check", "", List.of(Keyring.ADMINISTRATORS), Map.of()))))
                .withAdmissionSteps(List.of(mutationStep))
                .withAdmissionPlugins(List.of(), CLUSTER_DEPENDENT_PLUGINS));
        client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                .build();
    }

    /** The resource and scope of a kind. */
    record Resource(GroupVersionResource resource, boolean namespaced) {

        String path(String namespace) {
            String root = resource.group().isEmpty()
                    ? "/api/" + resource.version()
                    : "/apis/" + resource.group() + "/" + resource.version();
            return root + (namespaced ? "/namespaces/" + encodePathSegment(namespace) : "") + "/" + resource.resource();
        }
    }

    record Response(int code, ObjectNode body) {

        static final Response UNKNOWN_KIND = new Response(HTTP_NOT_FOUND, Json.object());

        static Response accepted(ObjectNode object) {
            return new Response(HttpURLConnection.HTTP_OK, object);
        }

        static Response rejected(String message) {
            return new Response(
                    HttpURLConnection.HTTP_BAD_REQUEST, Json.object().put("message", message));
        }

        boolean isOk() {
            return code < 300;
        }

        private boolean hasCondition(String condition, String status) {
            return body.at("/status/conditions")
                    .valueStream()
                    .anyMatch(each -> each.path("type").asString("").equals(condition)
                            && each.path("status").asString("").equals(status));
        }

        String message() {
            return body.path("message").asString("the API server returned HTTP " + code);
        }
    }

    /** Returns null for an unknown kind. */
    @Nullable
    Resource findResource(GroupVersionKind kind) {
        Resource resource = resourcesByKind.get(kind);
        if (resource == null) {
            resource = discoverResource(kind);
            if (resource != null) {
                resourcesByKind.put(kind, resource);
            }
        }
        return resource;
    }

    /** Returns the resources that can be listed, including those of CRDs. */
    List<ServedResource> servedResources() {
        return ServedResource.discover(reader());
    }

    MutatingPolicyAdmissionStep mutationStep() {
        return mutationStep;
    }

    ClusterReader reader() {
        return (path, accept) -> send("GET", path, "Accept", accept, null).body();
    }

    private @Nullable Resource discoverResource(GroupVersionKind kind) {
        String group = kind.group().isEmpty() ? "/api/" : "/apis/" + kind.group() + "/";
        for (JsonNode each : get(group + kind.version()).body().path("resources")) {
            String name = each.path("name").asString("");
            if (each.path("kind").asString("").equals(kind.kind()) && name.indexOf('/') < 0) {
                return new Resource(
                        new GroupVersionResource(kind.group(), kind.version(), name),
                        each.path("namespaced").asBoolean(false));
            }
        }
        return null;
    }

    /** Creates the object as a dry run, or updates it if it exists, and returns it with defaults. */
    Response dryRun(String path, ObjectNode object) {
        String dryRunQuery = "dryRun=All&fieldValidation=Strict";
        Response created = send("POST", path + "?" + dryRunQuery, CONTENT_TYPE_HEADER, JSON_MEDIA_TYPE, object);
        return created.code() == HTTP_CONFLICT ? apply(path, object, FIELD_MANAGER, dryRunQuery) : created;
    }

    /** Creates or updates the object. */
    Response apply(String path, ObjectNode object) {
        return apply(path, object, FIELD_MANAGER, "fieldValidation=Strict");
    }

    Response apply(String path, ObjectNode object, String manager, String query) {
        String objectPath = path + "/" + encodePathSegment(Meta.of(object).name()) + "?fieldManager=" + manager
                + "&force=true&" + query;
        return send("PATCH", objectPath, CONTENT_TYPE_HEADER, "application/apply-patch+yaml", object);
    }

    /** Returns a namespace, creating it if necessary, because it may exist in the real cluster. */
    Response ensureNamespace(String name) {
        Response existing = get("/api/v1/namespaces/" + encodePathSegment(name));
        if (existing.isOk()) {
            return existing;
        }
        ObjectNode desired = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        desired.putObject("metadata").put("name", name);
        return apply("/api/v1/namespaces", desired);
    }

    /** Deletes the LimitRanges of an earlier check, which would change the pods of the next one. */
    void deleteLimitRanges() {
        for (JsonNode each : get("/api/v1/limitranges").body().path("items")) {
            Meta meta = Meta.of((ObjectNode) each);
            send(
                    "DELETE",
                    "/api/v1/namespaces/" + meta.namespace() + "/limitranges/" + meta.name(),
                    "Accept",
                    JSON_MEDIA_TYPE,
                    null);
        }
    }

    /** Creates a CRD without its conversion webhook, so that a manifest cannot trigger outbound requests. */
    Response createCrd(ObjectNode crd) {
        Response response = dryRun(CRD_PATH, crd);
        if (!response.isOk()) {
            return response;
        }
        ObjectNode copy = crd.deepCopy();
        if (copy.get("spec") instanceof ObjectNode spec) {
            spec.remove("conversion");
        }
        Response applied = apply(CRD_PATH, copy);
        return applied.isOk() ? awaitEstablished(Meta.of(crd).name()) : applied;
    }

    /** Waits for a new CRD to be established. If it never is, the response has the reason. */
    private Response awaitEstablished(String name) {
        String path = CRD_PATH + "/" + encodePathSegment(name);
        Response crdResponse = get(path);
        for (int poll = 0; poll < MAX_POLLS && !crdResponse.hasCondition("Established", "True"); poll++) {
            if (crdResponse.hasCondition("NamesAccepted", "False")) {
                return new Response(HTTP_CONFLICT, Json.object().put("message", "its names conflict with another CRD"));
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
            crdResponse = get(path);
        }
        return crdResponse;
    }

    private static String encodePathSegment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    Response get(String path) {
        return send("GET", path, "Accept", JSON_MEDIA_TYPE, null);
    }

    private Response send(String method, String path, String header, String type, @Nullable ObjectNode body) {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(path))
                .header("Authorization", "Bearer " + token)
                .header(header, type)
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(Json.bytes(body)))
                .build();
        try {
            HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
            return new Response(response.statusCode(), parseBody(response));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Parses the body. Some errors, such as that for an unknown group, are plain text. */
    private static ObjectNode parseBody(HttpResponse<byte[]> response) {
        return response.headers().firstValue(CONTENT_TYPE_HEADER).orElse("").startsWith(JSON_MEDIA_TYPE)
                ? Json.parseObject(response.body())
                : Json.object();
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.close();
        store.close();
    }
}
