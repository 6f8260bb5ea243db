package io.davit.test.controllers.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.repair.StateEditor;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.ConnectException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests what the conditions and Events of a stuck resource tell the person on call. */
class ProblemCausesTest extends QuorumTests {

    private static final String SIMULATED = "simulated.davit.io/";

    /** Has a Deployment and no guard. The image selects what is wrong with its pod. */
    @Operator(name = "plain", selector = "for=plain")
    static class Plain {
        @Desired
        Deployment server(Quorum quorum) {
            StatefulSetSpec spec = quorum.statefulSet(Resources.name(quorum), 1).getSpec();
            PodTemplateSpec pod = spec.getTemplate();
            Container container = pod.getSpec().getContainers().getFirst();
            switch (quorum.getSpec().image()) {
                case "crashing" -> pod.getMetadata().setAnnotations(Map.of(SIMULATED + "exit-code", "3"));
                case "greedy" -> {
                    pod.getMetadata().setAnnotations(Map.of(SIMULATED + "memory", "200Mi"));
                    container.setResources(new ResourceRequirementsBuilder()
                            .addToLimits("memory", new Quantity("100Mi"))
                            .build());
                }
                case "choosy" -> pod.getSpec().setNodeSelector(Map.of("disk", "tape"));
                case "unmounted" -> {
                    pod.getSpec()
                            .getVolumes()
                            .add(new VolumeBuilder()
                                    .withName("settings")
                                    .withNewConfigMap()
                                    .withName("absent")
                                    .endConfigMap()
                                    .build());
                    container
                            .getVolumeMounts()
                            .add(new VolumeMountBuilder()
                                    .withName("settings")
                                    .withMountPath("/etc/app")
                                    .build());
                }
                default -> {}
            }
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withSelector(spec.getSelector())
                    .withTemplate(pod)
                    .endSpec()
                    .build();
        }
    }

    @Operator(name = "joining", selector = "for=joining")
    static class Joining {
        @Desired
        StatefulSet members(Quorum quorum) {
            return quorum.statefulSet(Resources.name(quorum), quorum.getSpec().replicas());
        }

        @Observed(every = "1m")
        String primary(Quorum quorum) throws ConnectException {
            throw new ConnectException("Connection refused");
        }

        @BeforeDisruption("members")
        void release(Quorum quorum, Pod pod) {}

        @Join("members")
        void join(Quorum quorum, Pod pod, String primary) {}

        @External(keep = true)
        void promote(Quorum quorum, String primary) {}
    }

    private final CombinedOperators.Script script;

    @Autowired
    ProblemCausesTest(CombinedOperators.Script script) {
        this.script = script;
    }

    @BeforeEach
    void reset() {
        script.reset();
    }

    @ParameterizedTest
    @CsvSource({
        "registry.invalid/db:2, ImagePullBackOff, cannot pull the image registry.invalid/db:2",
        "crashing, CrashLoopBackOff, container main exits with code 3; see kubectl logs",
        "greedy, OOMKilled, container main is out of memory",
        "choosy, Unschedulable, node affinity/selector",
        "unmounted, FailedMount, absent"
    })
    void deploymentGivesThePodsReasonFirst(String image, String reason, String detail) {
        Quorum quorum = apply("plain", 1, image);

        advanceUntilMessage(quorum, detail);
        assertThat(cluster.awaitReason(quorum, reason).getMessage())
                .startsWith("server: Pod ")
                .doesNotContain("revert");
        awaitWarning(reason, detail);

        cluster.awaitReady(apply("plain", 1, "db:1"));
    }

    @Test
    void deploymentThatAChangeHasBrokenSuggestsARevertAndKeepsItsReasonOnceStalled() {
        cluster.awaitReady(apply("plain", 1, "db:1"));
        Quorum quorum = apply("plain", 1, BAD_IMAGE);
        advanceUntilMessage(quorum, "revert the edit or the release");

        cluster.advance(Duration.ofMinutes(11));
        assertThat(cluster.awaitReason(quorum, "DeploymentFailed").getMessage())
                .containsSubsequence("ImagePullBackOff", "ProgressDeadlineExceeded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compacted", "pods"})
    void memberWithABadImageSuggestsARevertAndNeverABypass(String operator) {
        cluster.awaitReady(apply(operator, 2, "db:1"));
        // The revision to revert to can be recorded just after the resource has become ready.
        cluster.await(
                Quorum.class,
                "a",
                it -> it.getMetadata().getAnnotations().toString().contains("settled"));
        Quorum quorum = apply(operator, 2, BAD_IMAGE);
        advanceUntilMessage(quorum, "ImagePullBackOff");

        cluster.advance(Duration.ofHours(1));
        cluster.awaitIdle();
        assertThat(cluster.awaitReason(quorum, "ImagePullBackOff").getMessage())
                .containsSubsequence("cannot pull the image", "revert the edit", "waits to restart")
                .doesNotContain("bypass", "davit.io/replace");
    }

    @Test
    void memberThatAloneKeepsCrashingSuggestsItsReplacementAfterAWhile() {
        Quorum quorum = cluster.awaitReady(apply("compacted", 2, "db:1"));
        client.pods()
                .withName("a-1")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"%sexit-code\": \"1\"}}}".formatted(SIMULATED));
        advanceUntilMessage(quorum, "CrashLoopBackOff");
        assertThat(readyMessage(quorum)).doesNotContain("davit.io/replace");

        advanceUntilMessage(
                quorum,
                Duration.ofSeconds(30),
                "which deletes its PVCs: kubectl annotate --overwrite --field-manager=davit-admin -n %s %s a davit.io/replace=a-1"
                        .formatted(cluster.namespace(), quorum.getFullResourceName()));
    }

    @Test
    void membersThatWaitAlikeShareALineAfterTheCause() {
        Quorum quorum = apply("joining", 5, "db:1");

        awaitMessage(quorum, "and 2 more wait to join");
        assertThat(readyMessage(quorum))
                .startsWith("primary: ")
                .containsOnlyOnce("to join")
                .contains("Connection refused", "promote cannot run");
    }

    @Test
    void failedTaskNamesTheCommandThatRepeatsIt() {
        script.task = () -> {
            throw new Stalled("StoreAway", "the store is away");
        };
        Quorum quorum = apply("backed-up", 1, "db:1");
        assertThat(cluster.awaitReason(quorum, "StoreAway").getMessage())
                .startsWith(
                        "backup: failed: the store is away; to run it again, run davit state forget %s/a -n %s backup --operator backed-up"
                                .formatted(quorum.getFullResourceName(), cluster.namespace()));

        script.reset();
        StateEditor.of(
                        new ApiClient(client, new KubernetesJson(), Duration.ofSeconds(30)),
                        quorum.getFullResourceName(),
                        "backed-up",
                        "",
                        InstantSource.system())
                .forget(Key.of(quorum), "backup");
        cluster.awaitReady(quorum);
        assertThat(script.calls).contains("backup");
    }

    /** Pods are inspected only after they have had time to start. */
    private void advanceUntilMessage(Quorum quorum, String part) {
        advanceUntilMessage(quorum, Duration.ofSeconds(5), part);
    }

    private void advanceUntilMessage(Quorum quorum, Duration step, String part) {
        Await.atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            cluster.awaitIdle();
            if (!readyMessage(quorum).contains(part)) {
                cluster.advance(step);
            }
            assertThat(readyMessage(quorum)).contains(part);
        });
    }
}
