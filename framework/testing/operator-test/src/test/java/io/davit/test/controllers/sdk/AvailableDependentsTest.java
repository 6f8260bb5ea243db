package io.davit.test.controllers.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** With {@code davit.test.nodes=1}. */
@OperatorTest
class AvailableDependentsTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(HarbourReconciler.class)
    static class Application {}

    private static void applyHarbour(TestCluster cluster, String image) {
        cluster.apply("""
                apiVersion: example.com/v1
                kind: Harbour
                metadata: {name: east}
                spec: {image: "%s"}
                """.formatted(image));
    }

    @Test
    void createsDependentOnlyAfterDeploymentIsAvailable(TestCluster cluster) {
        applyHarbour(cluster, "nowhere.invalid/tower:1");
        cluster.await(Deployment.class, "east-tower", tower -> tower.getStatus().getUnavailableReplicas() == 2);
        assertThat(cluster.find(ConfigMap.class, "east-flag")).isEmpty();

        applyHarbour(cluster, "tower:1");
        cluster.await(ConfigMap.class, "east-flag");
        assertThat(cluster.get(Deployment.class, "east-tower").getStatus().getAvailableReplicas())
                .isPositive();
    }
}
