package io.davit.registry.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.extension.Extensions;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A resource of two versions: v1 has {@code spec.hostPort}, v2 has {@code spec.host} and {@code spec.port}. */
@Timeout(60)
class ConversionTest {

    private static final GroupVersionResource CRDS_RESOURCE =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

    private final MemoryStore store = MemoryStore.create();
    private final List<ObjectNode> receivedReviews = new ArrayList<>();

    /** An additional change that the webhook makes. */
    private Consumer<ObjectNode> sideEffect = object -> {};

    private final WebhookClient webhook = (endpoint, review, timeout) -> {
        receivedReviews.add(review);
        return handleConversionReview(review);
    };
    private final Registry registry =
            Registry.open(store, (catalog, plugin) -> webhook, Extensions.NONE, Clock.systemUTC());

    @BeforeEach
    void createCrd() throws InterruptedException {
        ObjectNode crd = Json.parseObject("""
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                 "metadata":{"name":"routes.example.com"},
                 "spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"routes","kind":"Route"},
                   "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
                     "clientConfig":{"url":"https://127.0.0.1:1/convert"}}},
                   "versions":[
                    {"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":
                      {"spec":{"type":"object","properties":{"hostPort":{"type":"string"},"size":{"type":"integer","default":1}}}}}}},
                    {"name":"v2","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object","properties":
                      {"spec":{"type":"object","properties":{"host":{"type":"string"},"port":{"type":"string"},
                        "size":{"type":"integer"}}}}}}}]}}
                """.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        create(CRDS_RESOURCE, crd);
        Await.atMost(Duration.ofMinutes(1))
                .alias("v2 is served")
                .until(() -> registry.catalog().find(routesResource("v2")) != null);
    }

    @AfterEach
    void close() {
        registry.close();
        store.close();
    }

    @Test
    void storesOneVersionAndServesBoth() {
        create(routesResource("v2"), route("v2", "a", "{\"host\":\"h\",\"port\":\"1\"}"));
        assertThat(read("v1", "a").path("spec").toString()).isEqualTo("{\"hostPort\":\"h:1\",\"size\":1}");
        assertThat(read("v2", "a").path("spec").toString()).isEqualTo("{\"size\":1,\"host\":\"h\",\"port\":\"1\"}");
        assertThat(storedObject(servedVersion("v1"), storageKey("a"))
                        .tree()
                        .path("apiVersion")
                        .asString())
                .isEqualTo("example.com/v1");
    }

    @Test
    void convertsAListInOneCallAndCachesIt() {
        for (int i = 0; i < 20; i++) {
            create(routesResource("v1"), route("v1", "r" + i, "{\"hostPort\":\"h:" + i + "\"}"));
        }
        receivedReviews.clear();
        ServedVersion v2 = servedVersion("v2");
        var objects = v2.storage().cache().list(v2.storage().prefix()).objects();
        List<byte[]> first = v2.render(objects);
        assertThat(receivedReviews).hasSize(1);
        assertThat(receivedReviews.getFirst().path("request").path("objects")).hasSize(20);
        List<byte[]> second = v2.render(objects);
        assertThat(receivedReviews).hasSize(1);
        assertThat(second.getFirst()).isEqualTo(first.getFirst());
        assertThat(new String(first.getLast(), java.nio.charset.StandardCharsets.UTF_8))
                .contains("\"host\":\"h\",\"port\":\"9\"");
    }

    @Test
    void allowsOnlyLabelAndAnnotationChangesInMetadata() {
        sideEffect = object -> {
            ObjectNode metadata = (ObjectNode) object.path("metadata");
            metadata.put("generation", 77).putArray("finalizers").add("example.com/x");
            metadata.putObject("labels").put("converted", "yes");
            metadata.putNull("annotations");
        };
        create(routesResource("v1"), route("v1", "a", "{\"hostPort\":\"h:1\"}"));
        JsonNode metadata = read("v2", "a").path("metadata");
        assertThat(metadata.path("generation").asInt()).isEqualTo(1);
        assertThat(metadata.has("finalizers")).isFalse();
        assertThat(metadata.path("labels").toString()).isEqualTo("{\"converted\":\"yes\"}");
    }

    @Test
    void reportsInvalidWebhookResponses() {
        create(routesResource("v1"), route("v1", "a", "{\"hostPort\":\"h:1\"}"));
        sideEffect = object -> ((ObjectNode) object.path("metadata")).put("name", "other");
        assertThatThrownBy(() -> read("v2", "a"))
                .isInstanceOf(ApiException.class)
                .hasMessage("conversion webhook for example.com/v1, Kind=Route returned invalid object:"
                        + " must have the same name: a != other");
        sideEffect = object -> object.put("apiVersion", "example.com/v9");
        assertThatThrownBy(() -> read("v2", "a"))
                .hasMessage("conversion webhook for example.com/v1, Kind=Route returned invalid object at index 0:"
                        + " invalid groupVersion (expected example.com/v2, received example.com/v9)");
        sideEffect = object -> {
            throw new WebhookCallException("no answer");
        };
        assertThatThrownBy(() -> read("v2", "a"))
                .hasMessage("conversion webhook for example.com/v1, Kind=Route failed: no answer");
        assertThat(read("v1", "a").path("spec").path("hostPort").asString()).isEqualTo("h:1");
    }

    @Test
    void finalizesACrdWhoseConversionWebhookIsUnavailable() throws InterruptedException {
        create(routesResource("v1"), route("v1", "a", "{\"hostPort\":\"h:1\"}"));
        sideEffect = object -> {
            throw new WebhookCallException("gone");
        };
        ServedVersion crds = servedVersion(CRDS_RESOURCE);
        registry.deleter()
                .delete(
                        ResourceTarget.of(crds, "", "routes.example.com"),
                        io.davit.registry.write.DeleteRequest.DEFAULT,
                        WriteOptions.system());
        Await.atMost(Duration.ofMinutes(1))
                .alias("v1 is not served")
                .until(() -> registry.catalog().find(routesResource("v1")) == null);
        assertThat(store.list("/registry/example.com/routes/", null, 0, 0).entries())
                .isEmpty();
    }

    @Test
    void roundTripsRandomObjectsBetweenVersions() {
        Random random = new Random(11);
        for (int i = 0; i < 200; i++) {
            String name = "r" + i;
            boolean first = random.nextBoolean();
            ObjectNode spec = Json.object();
            String host = Integer.toString(random.nextInt(1000), 36);
            String port = Integer.toString(random.nextInt(65536));
            if (first) {
                spec.put("hostPort", host + ":" + port);
            } else {
                spec.put("host", host).put("port", port);
            }
            if (random.nextBoolean()) {
                spec.put("size", random.nextInt());
            }
            ObjectNode sent = route(first ? "v1" : "v2", name, spec.toString());
            JsonNode created = create(routesResource(first ? "v1" : "v2"), sent);
            ObjectNode served = read(first ? "v1" : "v2", name);
            assertThat(served).isEqualTo(created);
            VersionConverter converter = converter();
            ObjectNode existing = converter
                    .fromStored(List.of(converter.toStored(served.deepCopy())), "example.com/" + (first ? "v2" : "v1"))
                    .getFirst();
            ObjectNode back = converter
                    .fromStored(
                            List.of(converter.toStored(existing)),
                            served.path("apiVersion").asString())
                    .getFirst();
            assertThat(back).isEqualTo(served);
        }
    }

    private VersionConverter converter() {
        ServedVersion crds = servedVersion(CRDS_RESOURCE);
        return new Crd(storedObject(crds, crds.storage().key("", "routes.example.com")))
                .createVersionConverter(webhook);
    }

    private ObjectNode handleConversionReview(ObjectNode review) {
        JsonNode request = review.path("request");
        String desired = request.path("desiredAPIVersion").asString();
        ObjectNode response = Json.object().put("uid", request.path("uid").asString());
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        for (JsonNode each : request.path("objects")) {
            ObjectNode object = (ObjectNode) each.deepCopy();
            ObjectNode spec = (ObjectNode) object.path("spec");
            object.put("apiVersion", desired);
            if (desired.endsWith("v2")) {
                String[] parts = spec.remove("hostPort").asString().split(":", 2);
                spec.put("host", parts[0]).put("port", parts[1]);
            } else {
                spec.put(
                        "hostPort",
                        spec.remove("host").asString() + ":"
                                + spec.remove("port").asString());
            }
            sideEffect.accept(object);
            converted.add(object);
        }
        ObjectNode result = Json.object()
                .put("kind", "ConversionReview")
                .put("apiVersion", review.path("apiVersion").asString());
        result.set("response", response);
        return result;
    }

    private static GroupVersionResource routesResource(String version) {
        return new GroupVersionResource("example.com", version, "routes");
    }

    private ServedVersion servedVersion(String version) {
        return servedVersion(routesResource(version));
    }

    private ServedVersion servedVersion(GroupVersionResource resource) {
        return Objects.requireNonNull(registry.catalog().find(resource), "served");
    }

    private static CachedObject storedObject(ServedVersion servedVersion, String key) {
        return Objects.requireNonNull(servedVersion.storage().cache().get(key), key);
    }

    private static String storageKey(String name) {
        return "/registry/example.com/routes/default/" + name;
    }

    private ObjectNode read(String version, String name) {
        ServedVersion servedVersion = servedVersion(version);
        return Json.parseObject(servedVersion.render(storedObject(servedVersion, storageKey(name))));
    }

    private static ObjectNode route(String version, String name, String spec) {
        ObjectNode route =
                Json.object().put("apiVersion", "example.com/" + version).put("kind", "Route");
        route.putObject("metadata").put("name", name);
        route.set("spec", Json.parse(spec));
        return route;
    }

    private JsonNode create(GroupVersionResource resource, ObjectNode object) {
        ServedVersion servedVersion = servedVersion(resource);
        String namespace = servedVersion.definition().namespaced() ? "default" : "";
        return Json.parse(registry.writer()
                .create(ResourceTarget.of(servedVersion, namespace, ""), Body.of(object), WriteOptions.system())
                .json());
    }
}
