package io.davit.registry.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.watchcache.CachedObject;
import io.davit.registry.write.DeleteRequest;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class LimitRangerTest {

    private final MemoryStore store = MemoryStore.create();
    private final Registry registry = Registry.open(store, Clock.systemUTC());

    @BeforeEach
    void createLimitRange() {
        create("limitranges", """
                {"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"r"},"spec":{"limits":[
                  {"type":"Container","min":{"cpu":"100m"},"max":{"cpu":"1"},"default":{"cpu":"500m"},
                   "defaultRequest":{"cpu":"250m"},"maxLimitRequestRatio":{"cpu":"4"}},
                  {"type":"Pod","max":{"memory":"1Gi"}},
                  {"type":"PersistentVolumeClaim","max":{"storage":"5Gi"}}]}}""");
    }

    @AfterEach
    void close() {
        registry.close();
        store.close();
    }

    @Test
    void defaultsMissingContainerResources() {
        JsonNode pod = create("pods", podJson("a", "{\"limits\":{\"memory\":\"64Mi\"}}"));
        JsonNode resources = pod.path("spec").path("containers").path(0).path("resources");
        assertThat(resources.path("limits").path("cpu").asString()).isEqualTo("500m");
        assertThat(resources.path("requests").path("cpu").asString()).isEqualTo("250m");
        assertThat(pod.path("metadata")
                        .path("annotations")
                        .path("kubernetes.io/limit-ranger")
                        .asString())
                .isEqualTo("LimitRanger plugin set: cpu request for container c; cpu limit for container c");
    }

    @Test
    void reportsAllLimitViolations() {
        assertThatThrownBy(() -> create(
                        "pods",
                        podJson("b", "{\"requests\":{\"cpu\":\"50m\"},\"limits\":{\"cpu\":\"2\",\"memory\":\"2Gi\"}}")))
                .isInstanceOf(ApiException.class)
                .hasMessage("pods \"b\" is forbidden: [minimum cpu usage per Container is 100m, but request is 50m,"
                        + " maximum cpu usage per Container is 1, but limit is 2,"
                        + " cpu max limit to request ratio per Container is 4, but provided ratio is 40.000000,"
                        + " maximum memory usage per Pod is 1Gi, but limit is 2Gi]");
    }

    @Test
    void appliesPodLimitsToTheSumOfContainers() {
        String container = "{\"name\":\"%s\",\"image\":\"i\",\"resources\":{\"limits\":{\"memory\":\"600Mi\"}}}";
        assertThatThrownBy(() -> create(
                        "pods",
                        "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":["
                                + container.formatted("c") + "," + container.formatted("d") + "]}}"))
                .hasMessage("pods \"p\" is forbidden: maximum memory usage per Pod is 1Gi, but limit is 1200Mi");
    }

    @Test
    void enforcesPvcStorageLimits() {
        assertThatThrownBy(() -> create("persistentvolumeclaims", """
                        {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"big"},"spec":{
                          "accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"6Gi"}}}}"""))
                .hasMessage("persistentvolumeclaims \"big\" is forbidden: maximum storage usage per"
                        + " PersistentVolumeClaim is 5Gi, but request is 6Gi");
    }

    @Test
    void allowsDeletingAPvcThatViolatesNewerLimits() {
        create("persistentvolumeclaims", """
                {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"old"},"spec":{
                  "accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"4Gi"}}}}""");
        create("limitranges", """
                {"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"later"},"spec":{"limits":[
                  {"type":"PersistentVolumeClaim","max":{"storage":"1Gi"}}]}}""");
        ServedVersion pvcs = Objects.requireNonNull(
                registry.catalog().find(new GroupVersionResource("", "v1", "persistentvolumeclaims")));
        ResourceTarget pvc = ResourceTarget.of(pvcs, "default", "old");
        registry.deleter().delete(pvc, DeleteRequest.DEFAULT, WriteOptions.system());

        registry.writer()
                .update(
                        pvc,
                        object -> {
                            ObjectNode free = object.deepCopy();
                            free.withObjectProperty("metadata").remove("finalizers");
                            return Decoded.withoutErrors(free);
                        },
                        Precondition.NONE,
                        false,
                        WriteOptions.system());

        assertThat(pvcs.storage().cache().get(pvc.key())).isNull();
    }

    private static String podJson(String name, String resources) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"" + name
                + "\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"resources\":" + resources + "}]}}";
    }

    /** Creates an object in the default namespace, and returns it as stored. */
    private JsonNode create(String resource, String json) {
        ServedVersion servedVersion =
                Objects.requireNonNull(registry.catalog().find(new GroupVersionResource("", "v1", resource)));
        ObjectNode object = (ObjectNode) Json.parse(json);
        String name = object.path("metadata").path("name").asString();
        registry.writer()
                .create(ResourceTarget.of(servedVersion, "default", name), Body.of(object), WriteOptions.system());
        CachedObject retained =
                servedVersion.storage().cache().get(servedVersion.storage().key("default", name));
        return Objects.requireNonNull(retained).tree();
    }
}
