package io.davit.controllers.workloads.deployments;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.WorkloadFixture;
import io.davit.controllers.workloads.replicas.ReplicaSetController;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class DeploymentControllerTest {

    private WorkloadFixture cluster;

    @BeforeEach
    void createNamespace(RunningDavit davit) {
        cluster = new WorkloadFixture(davit);
    }

    @AfterEach
    void stopControllers() {
        cluster.close();
    }

    @Test
    void doesNotUpdateAnnotationsOfAnUnscaledReplicaSet() {
        HasMetadata deployment = cluster.create("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: one}]}}}}
                """);
        cluster.start(new DeploymentController());
        cluster.eventually(() -> assertThat(cluster.list(ReplicaSet.class)).hasSize(1));

        cluster.patch(deployment, "{spec: {paused: true, strategy: {rollingUpdate: {maxSurge: 5}}}}");

        cluster.eventually(
                () -> assertThat(cluster.getSingle(Deployment.class).getStatus().getObservedGeneration())
                        .isEqualTo(2));
        assertThat(cluster.getSingle(ReplicaSet.class).getMetadata().getAnnotations())
                .containsEntry("deployment.kubernetes.io/max-replicas", "2");
    }

    @Test
    void keepsOldReplicaSetWhenSwitchingToRecreateMidRollout() {
        HasMetadata deployment = cluster.create("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {revisionHistoryLimit: 0, selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: {nodeName: node, containers: [{name: app, image: one}]}}}}
                """);
        cluster.start(new DeploymentController(), ReplicaSetController.ofReplicaSets());
        cluster.markReady(cluster.awaitActivePods(1).getFirst());
        cluster.eventually(
                () -> assertThat(cluster.getSingle(Deployment.class).getStatus().getAvailableReplicas())
                        .isOne());
        cluster.patch(deployment, "{spec: {template: {spec: {containers: [{name: app, image: two}]}}}}");
        cluster.awaitActivePods(2);

        cluster.patch(deployment, "{spec: {strategy: {type: Recreate, rollingUpdate: null}}}");
        cluster.awaitActivePods(1);
        cluster.patch(deployment, "{spec: {replicas: 0}}");

        cluster.eventually(
                () -> assertThat(cluster.getSingle(Deployment.class).getStatus().getTerminatingReplicas())
                        .isEqualTo(2));
        assertThat(cluster.list(ReplicaSet.class)).hasSize(2);
    }

    @Test
    void recreateKeepsTheOldReplicaSetUntilItsPodsHaveTerminated() {
        HasMetadata deployment = cluster.create("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
                 spec: {strategy: {type: Recreate}, revisionHistoryLimit: 0, selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: {nodeName: node, containers: [{name: app, image: one}]}}}}
                """);
        cluster.start(new DeploymentController(), ReplicaSetController.ofReplicaSets());
        Pod pod = cluster.awaitActivePods(1).getFirst();
        String old = cluster.getSingle(ReplicaSet.class).getMetadata().getName();

        cluster.patch(deployment, "{spec: {replicas: 0, template: {spec: {containers: [{name: app, image: two}]}}}}");
        cluster.eventually(
                () -> assertThat(cluster.getSingle(Deployment.class).getStatus().getTerminatingReplicas())
                        .isOne());
        assertThat(cluster.list(ReplicaSet.class))
                .extracting(set -> set.getMetadata().getName())
                .containsExactly(old);

        cluster.forceDelete(pod);
        cluster.eventually(() -> assertThat(cluster.list(ReplicaSet.class))
                .singleElement()
                .matches(set -> !set.getMetadata().getName().equals(old)));
    }
}
