package io.davit.controllers.workloads.daemonsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.PodStates;
import io.davit.controllers.workloads.WorkloadFixture;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(DavitExtension.class)
class DaemonSetControllerTest {

    private WorkloadFixture cluster;

    @BeforeEach
    void createNamespace(RunningDavit davit) {
        cluster = new WorkloadFixture(davit);
    }

    @AfterEach
    void stopControllers() {
        cluster.close();
    }

    private final String nodeName = "node-" + UUID.randomUUID();

    private HasMetadata createNode() {
        HasMetadata created = cluster.create(
                "{apiVersion: v1, kind: Node, metadata: {name: %s, labels: {name: %s}}}".formatted(nodeName, nodeName));
        cluster.patch(created, "{spec: {taints: []}}");
        return created;
    }

    /** @param bound whether pods need no scheduler, and so terminate gracefully */
    private HasMetadata createDaemonSet(String rollingUpdate, boolean bound) {
        return cluster.create("""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: agent}
                spec:
                  selector: {matchLabels: {app: agent}}
                  updateStrategy: {rollingUpdate: {%s}}
                  template:
                    metadata: {labels: {app: agent}}
                    spec: {nodeName: '%s', nodeSelector: {name: %s}, containers: [{name: app, image: one}]}
                """.formatted(rollingUpdate, bound ? nodeName : "", nodeName));
    }

    private Pod startAndUpdate(String rollingUpdate) {
        createNode();
        HasMetadata set = createDaemonSet(rollingUpdate, true);
        cluster.start(new DaemonSetController());
        Pod old = cluster.awaitActivePods(1).getFirst();
        cluster.markReady(old);
        cluster.eventually(() -> assertThat(status().getNumberAvailable()).isOne());
        cluster.patch(set, "{spec: {template: {spec: {containers: [{name: app, image: two}]}}}}");
        return old;
    }

    private DaemonSetStatus status() {
        return cluster.getSingle(DaemonSet.class).getStatus();
    }

    @Test
    void countsNodeAsUpdatedOnlyAfterOldPodIsGone() {
        Pod old = startAndUpdate("maxSurge: 1, maxUnavailable: 0");
        List<Pod> both = cluster.awaitActivePods(2);
        cluster.eventually(() -> assertThat(status().getObservedGeneration()).isEqualTo(2));
        assertThat(status().getUpdatedNumberScheduled()).isNull();

        both.forEach(cluster::markReady);
        cluster.eventually(() -> assertThat(cluster.activePods()).hasSize(1));
        assertThat(status().getUpdatedNumberScheduled()).isNull();

        cluster.forceDelete(old);
        cluster.eventually(
                () -> assertThat(status().getUpdatedNumberScheduled()).isOne());
    }

    @Test
    void waitsForOldPodToTerminateWithoutMaxSurge() {
        Pod old = startAndUpdate("maxUnavailable: 1");
        cluster.eventually(
                () -> assertThat(cluster.list(Pod.class)).singleElement().matches(Pod::isMarkedForDeletion));
        assertThat(status().getCurrentNumberScheduled()).isOne();

        cluster.forceDelete(old);
        assertThat(cluster.awaitActivePods(1)
                        .getFirst()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage())
                .isEqualTo("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxUnavailable: 1", "maxSurge: 1, maxUnavailable: 0"})
    void backsOffWhenPodsKeepFailingOnANode(String rollingUpdate) {
        OperatorClock clock = new OperatorClock(Clock.fixed(Instant.now(), ZoneOffset.UTC));
        createNode();
        createDaemonSet(rollingUpdate, true);
        cluster.start(clock, new DaemonSetController());
        cluster.markExited(cluster.awaitActivePods(1).getFirst(), 1);
        Pod second = cluster.awaitActivePods(1).getFirst();
        cluster.markReady(second);
        cluster.eventually(() -> assertThat(status().getNumberReady()).isOne());

        cluster.markExited(second, 1);
        cluster.eventually(() -> assertThat(status().getNumberReady()).isZero());
        assertThat(cluster.list(Pod.class)).singleElement().matches(PodStates::isTerminal);

        clock.advance(Duration.ofSeconds(1));
        Pod third = cluster.awaitActivePods(1).getFirst();
        cluster.eventually(() -> assertThat(cluster.list(Pod.class)).containsExactly(third));
    }

    @Test
    void deletesUnscheduledPodOfDeletedNode() {
        HasMetadata created = createNode();
        createDaemonSet("", false);
        cluster.start(new DaemonSetController());
        cluster.awaitActivePods(1);

        cluster.client().resource(created).delete();
        cluster.eventually(() -> assertThat(cluster.list(Pod.class)).isEmpty());
    }

    @Test
    void labelsControllerRevisionWithPodRevisionHash() {
        createNode();
        createDaemonSet("", true);
        cluster.start(new DaemonSetController());

        String hash = DaemonSetPods.revisionHash(cluster.awaitActivePods(1).getFirst());
        assertThat(hash).isNotEmpty();
        assertThat(cluster.getSingle(ControllerRevision.class).getMetadata().getLabels())
                .containsEntry("controller-revision-hash", hash);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "kube-controller-manager, controller-revision-hash, abc",
        "an earlier release, controller.kubernetes.io/hash, abc",
        "an earlier release after kube-controller-manager, controller-revision-hash, ''"
    })
    void keepsPodsCreatedByAPreviousControllerManager(String predecessor, String revisionLabel, String podHash) {
        createNode();
        DaemonSet set = (DaemonSet) createDaemonSet("", true);
        cluster.create("""
                {apiVersion: apps/v1, kind: ControllerRevision, metadata: {name: agent-abc, labels: {app: agent, %s: abc}},
                 revision: 1, data: {spec: {template: %s}}}
                """.formatted(
                        revisionLabel,
                        cluster.client()
                                .getKubernetesSerialization()
                                .asJson(set.getSpec().getTemplate())));
        Pod pod = cluster.client()
                .resource(DaemonSetPods.build(set, nodeName, podHash))
                .create();
        cluster.markReady(pod);

        cluster.start(new DaemonSetController());

        cluster.eventually(() ->
                assertThat(status().getUpdatedNumberScheduled()).as(predecessor).isOne());
        assertThat(cluster.activePods())
                .extracting(each -> each.getMetadata().getUid())
                .containsExactly(pod.getMetadata().getUid());
        assertThat(cluster.list(ControllerRevision.class))
                .singleElement()
                .satisfies(revision -> assertThat(revision.getMetadata().getLabels())
                        .containsEntry("controller-revision-hash", "abc"));
    }

    @Test
    void createsNoRevisionForTerminatingDaemonSet() {
        createNode();
        HasMetadata set = createDaemonSet("", true);
        cluster.client()
                .resource(set)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();

        cluster.start(new DaemonSetController());

        cluster.eventually(() -> assertThat(cluster.list(DaemonSet.class)).hasSize(1));
        assertThat(cluster.list(ControllerRevision.class)).isEmpty();
    }
}
