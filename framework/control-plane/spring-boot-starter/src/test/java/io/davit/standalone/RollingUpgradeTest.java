package io.davit.standalone;

import static io.davit.standalone.RunningShop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.model.json.Json;
import io.davit.operator.client.OperatorCluster;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas of several releases on one store. */
@Tag("slow")
class RollingUpgradeTest {

    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/databases.example.com";
    private static final String DATABASE = "/apis/example.com/v1/namespaces/default/databases/a";

    @TempDir
    static Path temp;

    private static ShopBuild first;
    private static ShopBuild second;

    private final TestStore store = new TestStore();
    private final List<Object> shared =
            List.of(store, Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC()));

    @BeforeAll
    static void build() throws IOException {
        first = ShopBuild.generate(Shops.First.class, "1.9", temp);
        second = ShopBuild.generate(Shops.Second.class, "1.10", temp);
    }

    @Test
    void anOlderReplicaUsesTheNewerReleaseUntilThatIsGone() throws IOException {
        RunningShop newer = second.start(shared);
        try (newer;
                RunningShop older = first.start(shared)) {
            older.createDatabase("v2", "default", "a", Map.of("gigabytes", 7, "plan", "gold"));

            older.awaitReconciledBy("second", "default", "a");
            assertThatThrownBy(() -> older.createDatabase("v1", "default", "b", Map.of("size", 60)))
                    .hasMessageContaining("the second release");
            assertThat(older.get(CRD).at("/metadata/generation").asInt()).isOne();
            eventually(() -> assertThat(older.probe("readiness")).isEqualTo("UP"));
            String uid = older.get(DATABASE).at("/metadata/uid").asString();
            eventually(() -> assertThat(older.admin.raw("/davit/application/explain/resources/" + uid + "/default/a"))
                    .contains("created ConfigMap"));

            newer.close();

            older.awaitReconciledBy("first", "default", "a");
            assertThat(older.get(CRD).at("/spec/versions")).hasSize(1);
            older.createDatabase("v1", "default", "b", Map.of("size", 60));
        }
        try (RunningShop restarted = first.start(shared)) {
            assertThat(restarted.get(DATABASE).path("spec"))
                    .isEqualTo(Json.object().put("size", 7).put("plan", "gold"));
        }
    }

    @Test
    void theOperatorsKeepNoFilesOnTheDiskOfOneReplica() throws IOException {
        try (RunningShop replica = first.start(shared)) {
            assertThat(replica.context.getBean(OperatorCluster.class).dataDirectory())
                    .isEmpty();
        }
    }

    @Test
    void aSupersededReplicaWaitsForTheNewerRelease() throws IOException {
        try (RunningShop older = first.start(shared)) {
            second.start(shared).close();

            eventually(() -> assertThat(older.probe("readiness")).isEqualTo("OUT_OF_SERVICE"));
            assertThatThrownBy(() -> older.createDatabase("v1", "default", "a", Map.of("size", 1)))
                    .hasMessageContaining("no replica of the installed release 1.10.0");
            assertThat(older.get(CRD).at("/spec/versions")).hasSize(2);
        }
    }

    @Test
    void anAbandonedUpgradeIsRolledBackAfterTheDelay() throws IOException {
        try (RunningShop older = first.start(shared, "--davit.standalone.rollback-delay=1s")) {
            try (RunningShop newer = second.start(shared)) {
                newer.createDatabase("v2", "default", "a", Map.of("gigabytes", 7));
                newer.awaitReconciledBy("second", "default", "a");
            }

            older.awaitReconciledBy("first", "default", "a");
            eventually(() -> assertThat(older.probe("readiness")).isEqualTo("UP"));
        }
    }

    @Test
    void aReleaseWithoutTheStoredVersionChangesNothing() throws IOException {
        ShopBuild unrelated = ShopBuild.generate(Shops.Unrelated.class, "2.0", temp);
        try (RunningShop running = first.start(shared)) {
            assertThatThrownBy(
                            () -> unrelated.start(shared, "--davit.standalone.additional-resources=deployments.apps"))
                    .hasStackTraceContaining("status.storedVersions");

            running.createDatabase("v1", "default", "a", Map.of("size", 1));
            running.awaitReconciledBy("first", "default", "a");
        }
    }

    @Test
    void aSharedStoreImpliesALeaderAndDecidesTheProbes() throws IOException {
        try (RunningShop running = first.start(shared)) {
            eventually(() -> assertThat(running.admin
                            .leases()
                            .inNamespace("davit-system")
                            .withName("application")
                            .get())
                    .isNotNull());
            eventually(() -> assertThat(running.probe("readiness")).isEqualTo("UP"));

            store.disconnected = true;
            assertThat(running.probe("readiness")).isEqualTo("OUT_OF_SERVICE");
            assertThat(running.probe("liveness")).isEqualTo("UP");

            store.loss.complete(new StoreException("compacted"));
            assertThat(running.probe("liveness")).isEqualTo("DOWN");
        }
    }
}
