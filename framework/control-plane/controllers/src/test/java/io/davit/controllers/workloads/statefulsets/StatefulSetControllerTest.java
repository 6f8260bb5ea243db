package io.davit.controllers.workloads.statefulsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.WorkloadFixture;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class StatefulSetControllerTest {

    private WorkloadFixture cluster;

    @BeforeEach
    void createNamespace(RunningDavit davit) {
        cluster = new WorkloadFixture(davit);
    }

    @AfterEach
    void stopControllers() {
        cluster.close();
    }

    private static final String SPEC_WITH_PVCS = """
            persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}, volumeClaimTemplates: [{metadata: {name: data},
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]""";

    private HasMetadata createStatefulSet(String spec) {
        return cluster.create("""
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {%s, selector: {matchLabels: {app: db}},
                 template: {metadata: {labels: {app: db}}, spec: {nodeName: node, containers: [{name: app, image: one}]}}}}
                """.formatted(spec));
    }

    private void startReadyPods(int count) {
        cluster.start(new StatefulSetController());
        for (int i = 1; i <= count; i++) {
            cluster.markReady(cluster.awaitActivePods(i).getLast());
        }
        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getAvailableReplicas())
                .isEqualTo(count));
    }

    @Test
    void createsNoRevisionForTerminatingStatefulSet() {
        cluster.client()
                .resource(createStatefulSet("replicas: 1"))
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();

        cluster.start(new StatefulSetController());

        cluster.eventually(() -> assertThat(cluster.list(StatefulSet.class)).hasSize(1));
        assertThat(cluster.list(ControllerRevision.class)).isEmpty();
    }

    @Test
    void scaleDownOfAnUnreadyPodWaitsForLowerOrdinals() {
        HasMetadata set = createStatefulSet("replicas: 3");
        startReadyPods(3);
        List<Pod> pods = cluster.activePods();
        cluster.patchStatus(pods.get(1), "Running", "False", "");
        cluster.patchStatus(pods.get(2), "Running", "False", "");
        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getReadyReplicas())
                .isOne());

        cluster.patch(set, "{spec: {replicas: 1}}");
        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getObservedGeneration())
                .isEqualTo(2));
        assertThat(cluster.activePods()).hasSize(3);

        cluster.markReady(pods.get(1));
        cluster.awaitActivePods(2);
    }

    @Test
    void countsReadyTerminatingPodAsAvailable() {
        HasMetadata set = createStatefulSet("replicas: 1");
        startReadyPods(1);

        cluster.patch(set, "{spec: {replicas: 0}}");

        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getCurrentReplicas())
                .isNull());
        assertThat(cluster.getSingle(StatefulSet.class).getStatus().getAvailableReplicas())
                .isOne();
    }

    @Test
    void restoresTheIdentityLabelsOfAPod() {
        createStatefulSet("replicas: 1");
        startReadyPods(1);
        Pod pod = cluster.getSingle(Pod.class);

        cluster.patch(
                pod,
                "{metadata: {labels: {statefulset.kubernetes.io/pod-name: a, apps.kubernetes.io/pod-index: '7'}}}");

        cluster.eventually(
                () -> assertThat(cluster.getSingle(Pod.class).getMetadata().getLabels())
                        .isEqualTo(pod.getMetadata().getLabels()));
    }

    @Test
    void createsPodAfterConflictingPodIsDeleted() {
        Pod other = (Pod) cluster.create(
                "{apiVersion: v1, kind: Pod, metadata: {name: db-0}, spec: {containers: [{name: app, image: other}]}}");
        createStatefulSet("replicas: 1");
        cluster.start(new StatefulSetController());
        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getObservedGeneration())
                .isOne());

        cluster.forceDelete(other);

        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getReplicas())
                .isOne());
    }

    @Test
    void defersPvcOwnerReferenceUntilPodIsScaledDown() {
        HasMetadata set = createStatefulSet("replicas: 1, " + SPEC_WITH_PVCS);
        startReadyPods(1);

        cluster.patch(set, "{spec: {ordinals: {start: 1}}}");
        Pod next = cluster.awaitActivePods(2).getLast();
        assertThat(cluster.list(PersistentVolumeClaim.class)
                        .getFirst()
                        .getMetadata()
                        .getOwnerReferences())
                .isEmpty();

        cluster.markReady(next);
        cluster.awaitActivePods(1);
        assertThat(cluster.list(PersistentVolumeClaim.class)
                        .getFirst()
                        .getMetadata()
                        .getOwnerReferences())
                .extracting(OwnerReference::getName)
                .containsExactly("db-0");
    }

    @Test
    void scaleUpWaitsForThePreviousPvcToBeDeleted() {
        HasMetadata set = createStatefulSet("replicas: 1, " + SPEC_WITH_PVCS);
        startReadyPods(1);
        cluster.patch(set, "{spec: {replicas: 0}}");
        cluster.eventually(() -> assertThat(cluster.activePods()).isEmpty());
        cluster.forceDelete(cluster.getSingle(Pod.class));

        cluster.patch(set, "{spec: {replicas: 1}}");
        cluster.eventually(() -> assertThat(
                        cluster.getSingle(StatefulSet.class).getStatus().getObservedGeneration())
                .isEqualTo(3));
        assertThat(cluster.list(Pod.class)).isEmpty();

        PersistentVolumeClaim claim = cluster.getSingle(PersistentVolumeClaim.class);
        cluster.patch(claim, "{metadata: {finalizers: []}}");
        cluster.client().resource(claim).delete();
        cluster.awaitActivePods(1);
        assertThat(cluster.getSingle(PersistentVolumeClaim.class).getMetadata().getOwnerReferences())
                .isEmpty();
    }
}
