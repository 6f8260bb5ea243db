package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.await.Await;
import io.davit.operator.Resources;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** After an upgrade, operators finish the procedures that release b3a1efd1 has begun. Each resource had two members. */
@Tag("slow")
class ReleasedMemberStateTest {

    private static final Store STORE = MemoryStore.create();
    private static final QuorumOperators.Database DATABASE = new QuorumOperators.Database();
    private static final Set<String> RELEASED_UIDS = new HashSet<>();

    private static ReleasedCluster cluster;
    private static ConfigurableApplicationContext operators;

    @BeforeAll
    static void upgrade() throws IOException {
        ObjectMapper json = new ObjectMapper();
        try (InputStream fixture = new GZIPInputStream(Objects.requireNonNull(
                ReleasedMemberStateTest.class.getResourceAsStream("/releases/b3a1efd1/objects.json.gz")))) {
            for (var entry : json.readTree(fixture).properties()) {
                JsonNode object = entry.getValue();
                if (object.path("kind").asText().equals("Quorum")) {
                    // The stored Ready condition can be older than the procedure.
                    ((ObjectNode) object).remove("status");
                }
                STORE.compareAndSet(entry.getKey(), 0, json.writeValueAsBytes(object));
                RELEASED_UIDS.add(object.at("/metadata/uid").asText());
            }
        }
        cluster = new ReleasedCluster(STORE);
        for (String name : List.of("set-deferred", "pods-deferred", "set-begun", "pods-begun")) {
            quorum(name).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicas\": 2}}");
        }
        operators = cluster.startOperators(DATABASE);
    }

    @AfterAll
    static void stop() {
        operators.close();
        cluster.close();
        STORE.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-idle", "pods-idle", "zones-idle"})
    void leavesUpToDateMembersAlone(String name) {
        assertThat(finish(name)).isEmpty();
        assertThat(ages(Pod.class, name)).containsExactly("old", "old");
    }

    /** The guard had permitted the first restart, and the member was still running. */
    @ParameterizedTest
    @ValueSource(strings = {"set-upgrading", "pods-upgrading", "zones-upgrading"})
    void finishesAnUpgrade(String name) {
        assertThat(finish(name)).containsExactlyInAnyOrder("restart 0", "restart 1");
        assertThat(objects(Pod.class, name))
                .extracting(pod -> pod.getSpec().getContainers().getFirst().getImage())
                .containsExactly("db:2", "db:2");
        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("old", "old");
    }

    /** The annotation with the request had already been removed. */
    @ParameterizedTest
    @ValueSource(strings = {"set-restarting", "pods-restarting"})
    void finishesARequestedRestart(String name) {
        assertThat(finish(name)).containsExactly("restart 0");
        assertThat(ages(Pod.class, name)).containsExactly("new", "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-joining", "pods-joining", "zones-joining"})
    void joinsOnlyTheNewMember(String name) {
        assertThat(finish(name)).containsExactly("join 2");
        assertThat(ages(Pod.class, name)).hasSize(3).startsWith("old", "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-removing", "pods-removing", "zones-removing"})
    void finishesARemoval(String name) {
        assertThat(finish(name)).containsExactly("remove 1");
        assertThat(ages(Pod.class, name)).containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-removed", "pods-removed"})
    void deletesAMemberThatHasLeft(String name) {
        assertThat(finish(name)).isEmpty();
        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("old"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-deferred", "pods-deferred"})
    void revertCancelsADeferredRemoval(String name) {
        assertThat(finish(name)).containsExactly("join 1");
        assertThat(ages(Pod.class, name)).containsExactly("old", "old");
        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("old", "old");
    }

    /** The guard had failed, so the member may have left the system. */
    @ParameterizedTest
    @ValueSource(strings = {"set-begun", "pods-begun"})
    void revertDoesNotCancelARemovalThatHasBegun(String name) {
        assertThat(finish(name)).containsExactly("remove 1", "join 1");
        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("old", "new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-replacing", "pods-replacing"})
    void finishesAReplacement(String name) {
        assertThat(finish(name)).containsExactly("remove 0", "join 0");
        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("new", "old");
        assertThat(quorum(name).get().getMetadata().getAnnotations()).doesNotContainKey("davit.io/replace");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set-replaced", "pods-replaced"})
    void replacesTheVolumeOfAMemberThatHasLeft(String name) {
        assertThat(finish(name)).containsExactly("join 0");
        assertThat(ages(PersistentVolumeClaim.class, name)).containsExactly("new", "old");
    }

    /** Waits until the resource is ready, and returns the distinct calls for its members, such as {@code join 2}. */
    private static List<String> finish(String name) {
        Await.atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            GenericKubernetesResource quorum = quorum(name).get();
            assertThat(quorum.<List<Map<String, Object>>>get("status", "conditions"))
                    .anySatisfy(condition ->
                            assertThat(condition).containsEntry("type", "Ready").containsEntry("status", "True"));
        });
        return DATABASE.steps.stream()
                .filter(step -> step.contains(" " + name + "-"))
                .map(step -> step.replace(name + "-", ""))
                .distinct()
                .toList();
    }

    /** Returns for each member whether its object is the one that the release left. */
    private static List<String> ages(Class<? extends HasMetadata> kind, String name) {
        return objects(kind, name).stream()
                .map(object -> RELEASED_UIDS.contains(object.getMetadata().getUid()) ? "old" : "new")
                .toList();
    }

    private static <T extends HasMetadata> List<T> objects(Class<T> kind, String name) {
        return cluster.client.resources(kind).list().getItems().stream()
                .filter(object -> Resources.name(object).contains(name + "-") && !object.isMarkedForDeletion())
                .toList();
    }

    private static Resource<GenericKubernetesResource> quorum(String name) {
        return cluster.client
                .genericKubernetesResources("members.example.com/v1", "Quorum")
                .withName(name);
    }
}
