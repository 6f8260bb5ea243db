package io.davit.test.ships;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@OperatorTest
class ShipsTest {

    static final String SHIP_YAML = "apiVersion: davit.test/v1\nkind: Ship\nmetadata: {name: NAME}\nspec: {cargo: tea}";

    @Test
    void runsTheApplicationsOperators(TestCluster cluster) {
        Ship ship = cluster.apply(SHIP_YAML.replace("NAME", "clipper"));
        cluster.simulateReady(Job.class, "clipper");
        assertThat(cluster.awaitReady(ship).getStatus().log()).isEqualTo("clipper");
        assertThat(cluster.get(ConfigMap.class, "clipper").getData()).containsEntry("cargo", "tea");
        cluster.awaitIdle();
    }

    @Test
    void injectsBeans(TestCluster cluster, @Autowired Harbour harbour) {
        Ship ship = cluster.apply(SHIP_YAML.replace("NAME", "barge"));
        cluster.await(ConfigMap.class, "barge", it -> true);
        cluster.delete(ship);
        cluster.awaitDeleted(ship);
        assertThat(harbour.departedShips()).containsExactly("barge");
    }
}
