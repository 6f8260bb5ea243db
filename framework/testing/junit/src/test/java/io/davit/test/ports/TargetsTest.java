package io.davit.test.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.davit.test.TestTarget;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.TestPropertySource;

/** The kubeconfig does not exist, so these tests pass only if an embedded cluster replaces the target. */
@OperatorTest
@TestPropertySource(
        properties = {
            "davit.operator.installation=production",
            "davit.operator.targets.kiel.kubeconfig=missing",
            "davit.operator.targets.kiel.namespace-prefix=port-"
        })
class TargetsTest {

    private static Ferry createFerry(TestCluster cluster, String name, boolean privileged) {
        return cluster.apply(
                "{apiVersion: ports.davit.test/v1, kind: Ferry, metadata: {name: %s}, spec: {port: kiel, privileged: %s}}"
                        .formatted(name, privileged));
    }

    @Test
    void showsAndChangesTheObjectsInTheMappedNamespace(TestCluster cluster) {
        TestTarget kiel = cluster.inTarget("kiel");
        cluster.awaitReady(createFerry(cluster, "ada", false));
        ConfigMap berth = kiel.get(ConfigMap.class, "ada");
        assertThat(berth.getMetadata().getNamespace()).isEqualTo("port-" + cluster.namespace());
        assertThat(cluster.find(ConfigMap.class, "ada")).isEmpty();

        kiel.apply(new ConfigMapBuilder(berth).addToData("length", "1").build());

        kiel.await(ConfigMap.class, "ada", it -> "30".equals(it.getData().get("length")));
    }

    @Test
    void makesADeletionWaitThroughAnOutage(TestCluster cluster) {
        TestTarget kiel = cluster.inTarget("kiel");
        Ferry ferry = cluster.awaitReady(createFerry(cluster, "bea", false));

        kiel.addInvariant(
                "the berth is never changed",
                state -> state.list(ConfigMap.class).stream()
                        .filter(it -> it.getMetadata().getName().equals("bea"))
                        .allMatch(it -> it.getData().containsValue("30")));

        kiel.setAvailable(false);
        cluster.awaitReason(ferry, "TargetUnavailable");
        cluster.delete(ferry);
        cluster.awaitIdle();
        assertThat(kiel.find(ConfigMap.class, "bea")).isPresent();

        kiel.setAvailable(true);
        cluster.awaitDeleted(ferry);
        assertThat(kiel.find(ConfigMap.class, "bea")).isEmpty();
    }

    @Test
    void enforcesTheGeneratedRules(TestCluster cluster) {
        Ferry ferry = createFerry(cluster, "cleo", true);

        assertThat(cluster.awaitReason(ferry, "Forbidden").getMessage()).contains("in target kiel", "captain");
        cluster.delete(ferry);
        cluster.awaitDeleted(ferry);
    }

    @Test
    void aTargetLeadsToTheTargetsOfItsCluster(TestCluster cluster) {
        TestCluster elsewhereInKiel = cluster.inTarget("kiel").in("elsewhere");

        assertThat(elsewhereInKiel.inTarget("kiel").namespace()).isEqualTo("port-" + cluster.namespace());
    }

    @Test
    void saysHowToAddATarget(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.inTarget("oslo")).hasMessageContaining("@OperatorTest(targets = \"oslo\")");
    }

    /** An exploration fails if a named fault cannot happen. */
    @Tag("slow")
    @ExploreFaults({
        "the operator dies after 'apply ConfigMap port-~/dora in target kiel'",
        "the operator dies before 'delete ConfigMap port-~/dora in target kiel'"
    })
    void injectsFaultsAtTheWritesToATarget(TestCluster cluster) {
        Ferry ferry = cluster.awaitReady(createFerry(cluster, "dora", false));
        assertThat(cluster.inTarget("kiel").find(ConfigMap.class, "dora")).isPresent();

        cluster.delete(ferry);
        cluster.awaitDeleted(ferry);
    }
}
