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

    private static final String CONTENT_TYPE = "Content-Type";
    private static final String MANAGER = "check";
    private static final String JSON = "application/json";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;
    private static final int POLLS = 1_000;
    private static final long POLL_NANOS = 10_000_000;

    /** Admission plugins that would reject pods for referencing a class that may exist in the real cluster. */
    private static final List<String> OF_THE_CLUSTER = List.of("Priority", "RuntimeClass");

    private final String token = UUID.randomUUID().toString();
    private final Store store = MemoryStore.create();
    private final MutationStep mutation = new MutationStep();
    private final DavitServer server;
    private final HttpClient client;
    private final Map<GroupVersionKind, Resource> known = new HashMap<>();

    DryRunApiServer() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        server = DavitServer.start(DavitServerOptions.of(store, keyring)
                .withTokens(List.of(
                        new StaticToken(token, new Caller("check", "", List.of(Keyring.ADMINISTRATORS), Map.of()))))
                .withAdmissionSteps(List.of(mutation))
                .withAdmissionPlugins(List.of(), OF_THE_CLUSTER));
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
            return root + (namespaced ? "/namespaces/" + segment(namespace) : "") + "/" + resource.resource();
        }
    }

    record Answer(int code, ObjectNode body) {

        static final Answer UNKNOWN_KIND = new Answer(NOT_FOUND, Json.object());

        static Answer accepted(ObjectNode object) {
            return new Answer(HttpURLConnection.HTTP_OK, object);
        }

        static Answer rejected(String message) {
            return new Answer(HttpURLConnection.HTTP_BAD_REQUEST, Json.object().put("message", message));
        }

        boolean isOk() {
            return code < 300;
        }

        private boolean has(String condition, String status) {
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
    Resource resource(GroupVersionKind kind) {
        Resource found = known.get(kind);
        if (found == null) {
            found = discover(kind);
            if (found != null) {
                known.put(kind, found);
            }
        }
        return found;
    }

    /** Returns the resources that can be listed, including those of CRDs. */
    List<ServedResource> served() {
        return ServedResource.discover(reader());
    }

    MutationStep mutation() {
        return mutation;
    }

    ClusterReader reader() {
        return (path, accept) -> send("GET", path, "Accept", accept, null).body();
    }

    private @Nullable Resource discover(GroupVersionKind kind) {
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
    Answer rehearse(String path, ObjectNode object) {
        String rehearsal = "dryRun=All&fieldValidation=Strict";
        Answer created = send("POST", path + "?" + rehearsal, CONTENT_TYPE, JSON, object);
        return created.code() == CONFLICT ? apply(path, object, MANAGER, rehearsal) : created;
    }

    /** Creates or updates the object. */
    Answer apply(String path, ObjectNode object) {
        return apply(path, object, MANAGER, "fieldValidation=Strict");
    }

    Answer apply(String path, ObjectNode object, String manager, String how) {
        String one = path + "/" + segment(Meta.of(object).name()) + "?fieldManager=" + manager + "&force=true&" + how;
        return send("PATCH", one, CONTENT_TYPE, "application/apply-patch+yaml", object);
    }

    /** Returns a namespace, creating it if necessary, because it may exist in the real cluster. */
    Answer namespace(String name) {
        Answer present = get("/api/v1/namespaces/" + segment(name));
        if (present.isOk()) {
            return present;
        }
        ObjectNode wanted = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        wanted.putObject("metadata").put("name", name);
        return apply("/api/v1/namespaces", wanted);
    }

    /** Creates a CRD without its conversion webhook, so that a manifest cannot trigger outbound requests. */
    Answer define(ObjectNode definition) {
        Answer answer = rehearse(DEFINITIONS, definition);
        if (!answer.isOk()) {
            return answer;
        }
        ObjectNode alone = definition.deepCopy();
        if (alone.get("spec") instanceof ObjectNode spec) {
            spec.remove("conversion");
        }
        Answer applied = apply(DEFINITIONS, alone);
        return applied.isOk() ? awaitDefinition(Meta.of(definition).name()) : applied;
    }

    /** Waits for a new CRD to be established. If it never is, the response has the reason. */
    private Answer awaitDefinition(String name) {
        String path = DEFINITIONS + "/" + segment(name);
        Answer definition = get(path);
        for (int poll = 0; poll < POLLS && !definition.has("Established", "True"); poll++) {
            if (definition.has("NamesAccepted", "False")) {
                return new Answer(CONFLICT, Json.object().put("message", "its names conflict with another CRD"));
            }
            LockSupport.parkNanos(POLL_NANOS);
            definition = get(path);
        }
        return definition;
    }

    private static String segment(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    Answer get(String path) {
        return send("GET", path, "Accept", JSON, null);
    }

    private Answer send(String method, String path, String header, String type, @Nullable ObjectNode body) {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(path))
                .header("Authorization", "Bearer " + token)
                .header(header, type)
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(Json.bytes(body)))
                .build();
        try {
            HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
            return new Answer(response.statusCode(), body(response));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Parses the body. Some errors, such as that for an unknown group, are plain text. */
    private static ObjectNode body(HttpResponse<byte[]> response) {
        return response.headers().firstValue(CONTENT_TYPE).orElse("").startsWith(JSON)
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
