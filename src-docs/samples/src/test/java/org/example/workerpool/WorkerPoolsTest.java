package org.example.workerpool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.client.LabelSelectors;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OperatorTest(WorkerPools.class)
class WorkerPoolsTest {

    private Resource<WorkerPool> pool;

    @BeforeEach
    void createReadyPool(TestCluster cluster, KubernetesClient client) {
        WorkerPool created = cluster.apply("""
                apiVersion: example.com/v1
                kind: WorkerPool
                metadata: {name: mail}
                spec: {image: example.com/mailer:1}
                """);
        cluster.simulateReady(Deployment.class, "mail");
        cluster.awaitReady(created);
        pool = client.resource(created);
    }

    @AfterEach
    void deletePool(TestCluster cluster) {
        Deployment workers = cluster.get(Deployment.class, "mail");
        pool.delete();
        cluster.awaitDeleted(workers);
    }

    @Test
    void reportsReplicasAndSelectorToAutoscalers(TestCluster cluster) {
        Scale scale = pool.scale();

        assertThat(scale.getSpec().getReplicas()).isEqualTo(1);
        assertThat(scale.getStatus().getReplicas()).isEqualTo(1);
        assertThat(LabelSelectors.parse(scale.getStatus().getSelector()))
                .isEqualTo(cluster.await(Deployment.class, "mail").getSpec().getSelector());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void scalesTheDeployment(int replicas, TestCluster cluster) {
        scaleTo(replicas);

        cluster.await(Deployment.class, "mail", it -> it.getSpec().getReplicas() == replicas);
        cluster.simulateReady(Deployment.class, "mail");
        cluster.await(WorkerPool.class, "mail", it -> it.getStatus().replicas() == replicas);
    }

    @Test
    void rejectsScalingAboveTheMaximum() {
        assertThatThrownBy(() -> scaleTo(11))
                .hasMessageContaining("spec.replicas in body should be less than or equal to 10");
    }

    private void scaleTo(int replicas) {
        Scale scale = pool.scale();
        scale.getMetadata().setResourceVersion(null);
        scale.getSpec().setReplicas(replicas);
        pool.scale(scale);
    }
}
