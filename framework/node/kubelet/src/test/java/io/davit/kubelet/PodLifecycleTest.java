package io.davit.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kubelet.configuration.ConfigSources;
import io.davit.kubelet.configuration.PodReferenceChecker;
import io.davit.kubelet.simulation.SimulatedRuntime;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pods on a simulated node, at times that the tests choose. */
class PodLifecycleTest {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Instant START_TIME = Instant.parse("2026-01-01T00:00:00Z");

    private final List<String> events = new ArrayList<>();
    private final Set<String> existingConfigMaps = new HashSet<>();
    private final ConfigSources sources = new ConfigSources() {
        @Override
        public Optional<Set<String>> configMapKeys(String name) {
            return existingConfigMaps.contains(name) ? Optional.of(Set.of("key")) : Optional.empty();
        }

        @Override
        public Optional<Set<String>> secretKeys(String name) {
            return Optional.empty();
        }
    };
    private PodLifecycle.SyncOutcome lastOutcome =
            new PodLifecycle.SyncOutcome(new PodStatus(), List.of(), Optional.empty(), false);

    private static Pod pod(String annotations, String spec) {
        return YAML.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: default, uid: u, generation: 1, annotations: {%s}}
                spec:
                %s
                """.formatted(annotations, withSpecDefaults(spec).indent(2)), Pod.class);
    }

    private static String withSpecDefaults(String spec) {
        return (spec.contains("restartPolicy: Never") ? "" : "restartPolicy: Always\n")
                + (spec.matches("(?s)(.*\n)?containers.*") ? "" : "containers: [{name: c, image: i}]\n")
                + spec;
    }

    private Pod syncAt(Duration time, Pod pod) {
        lastOutcome = PodLifecycle.syncPod(
                pod,
                new PodLifecycle.PodAddresses("198.18.0.1", "198.18.0.2"),
                new SimulatedRuntime(),
                new PodReferenceChecker("default", sources, true, any -> List.of()),
                START_TIME.plus(time));
        lastOutcome.events().forEach(podEvent -> events.add(podEvent.reason() + ": " + podEvent.message()));
        return new PodBuilder(pod).withStatus(lastOutcome.status()).build();
    }

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    private static ContainerStatus firstContainerStatus(Pod pod) {
        return pod.getStatus().getContainerStatuses().getFirst();
    }

    private static String formatCondition(Pod pod, String type) {
        PodCondition condition = pod.getStatus().getConditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .orElseThrow();
        return condition.getStatus()
                + (condition.getReason() == null ? "" : " " + condition.getReason())
                + (condition.getMessage() == null ? "" : " " + condition.getMessage());
    }

    @Test
    void rejectsAnInvalidImageName() {
        Pod pod = syncAt(seconds(0), pod("", "containers: [{name: c, image: 'Web:1'}]"));

        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("InvalidImageName");
    }

    @Test
    void startsContainerAndReportsPodReady() {
        Pod pod = syncAt(seconds(0), pod("", ""));

        assertThat(pod.getStatus().getPhase()).isEqualTo("Running");
        assertThat(pod.getStatus().getPodIP()).isEqualTo("198.18.0.2");
        assertThat(pod.getStatus().getConditions())
                .extracting(PodCondition::getType)
                .containsExactly(
                        "PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled");
        assertThat(formatCondition(pod, "Ready")).isEqualTo("True");
        assertThat(events)
                .containsExactly(
                        "Pulled: Container image \"i\" already present on machine and can be accessed by the pod",
                        "Created: Container created",
                        "Started: Container started");
        assertThat(lastOutcome.nextSyncTime()).isEmpty();
        assertThat(syncAt(Duration.ofDays(100), pod)).as("nothing more happens").isEqualTo(pod);
    }

    @Test
    void restartsACrashingContainerWithBackoff() {
        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/exit-code: '3'", ""));
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(1));

        pod = syncAt(seconds(1), pod);
        assertThat(firstContainerStatus(pod).getRestartCount())
                .as("at once the first time")
                .isEqualTo(1);
        assertThat(firstContainerStatus(pod).getLastState().getTerminated().getExitCode())
                .isEqualTo(3);

        pod = syncAt(seconds(2), pod);
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("CrashLoopBackOff");
        assertThat(firstContainerStatus(pod).getState().getWaiting().getMessage())
                .isEqualTo("back-off 10s restarting failed container=c pod=p_default(u)");
        assertThat(formatCondition(pod, "Ready"))
                .isEqualTo("False ContainersNotReady containers with unready status: [c]");
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(12));

        pod = syncAt(seconds(12), pod);
        assertThat(firstContainerStatus(pod).getRestartCount()).isEqualTo(2);
        pod = syncAt(seconds(13), pod);
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(33));
        assertThat(pod.getStatus().getPhase()).isEqualTo("Running");
    }

    @Test
    void setsTerminalPhaseFromContainerExitCode() {
        String once = "restartPolicy: Never\ncontainers: [{name: c, image: i, command: [sh, -c, 'sleep 5; exit %d']}]";
        Pod good = syncAt(seconds(0), pod("", once.formatted(0)));
        assertThat(good.getStatus().getPhase()).isEqualTo("Running");
        good = syncAt(seconds(5), good);
        Pod bad = syncAt(seconds(5), syncAt(seconds(0), pod("", once.formatted(2))));

        assertThat(good.getStatus().getPhase()).isEqualTo("Succeeded");
        assertThat(formatCondition(good, "Ready")).isEqualTo("False PodCompleted");
        assertThat(bad.getStatus().getPhase()).isEqualTo("Failed");
        assertThat(firstContainerStatus(bad).getState().getTerminated().getReason())
                .isEqualTo("Error");
    }

    @Test
    void initContainersRunFirstAndInOrder() {
        Pod pod = syncAt(seconds(0), pod("", """
                initContainers:
                - {name: one, image: i}
                - {name: sidecar, image: i, restartPolicy: Always}
                - {name: two, image: i}
                """));
        assertThat(pod.getStatus().getPhase()).isEqualTo("Pending");
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("PodInitializing");
        assertThat(formatCondition(pod, "Initialized"))
                .isEqualTo("False ContainersNotInitialized containers with incomplete status: [one sidecar two]");

        pod = syncAt(seconds(1), pod);
        assertThat(formatCondition(pod, "Initialized")).endsWith("[two]");
        pod = syncAt(seconds(2), pod);
        assertThat(formatCondition(pod, "Ready")).isEqualTo("True");
    }

    @Test
    void marksPodReadyWhenReadinessProbeSucceeds() {
        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/ready-after: 12s", """
                containers:
                - {name: c, image: i, readinessProbe: {initialDelaySeconds: 5, periodSeconds: 10, tcpSocket: {port: 80}}}
                """));
        assertThat(formatCondition(pod, "Ready")).startsWith("False");
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(15));

        assertThat(formatCondition(syncAt(seconds(15), pod), "Ready")).isEqualTo("True");
    }

    @Test
    void restartsContainerOnLivenessProbeFailure() {
        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/unhealthy-after: 12s", """
                containers:
                - name: c
                  image: i
                  livenessProbe: {periodSeconds: 5, httpGet: {port: 80}}
                  readinessProbe: {periodSeconds: 5, failureThreshold: 1, httpGet: {port: 80}}
                """));
        assertThat(formatCondition(pod, "Ready")).isEqualTo("True");
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(15));

        pod = syncAt(seconds(15), pod);
        assertThat(formatCondition(pod, "Ready"))
                .isEqualTo("False ContainersNotReady containers with unready status: [c]");
        assertThat(events)
                .last()
                .isEqualTo("Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 503");
        events.clear();

        pod = syncAt(seconds(25), pod);
        assertThat(events)
                .startsWith(
                        "Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 503",
                        "Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 503",
                        "Unhealthy: Liveness probe failed: HTTP probe failed with statuscode: 503",
                        "Killing: Container c failed liveness probe, will be restarted");
        assertThat(firstContainerStatus(pod).getRestartCount()).isEqualTo(1);
        assertThat(firstContainerStatus(pod).getLastState().getTerminated().getExitCode())
                .isEqualTo(143);
        assertThat(formatCondition(pod, "Ready")).isEqualTo("True");

        pod = syncAt(seconds(50), pod);
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("CrashLoopBackOff");
    }

    @Test
    void killsContainerWhenStartupProbeReachesFailureThreshold() {
        String probe =
                "{name: c, image: i, startupProbe: {periodSeconds: 2, failureThreshold: %d, tcpSocket: {port: 80}}}";
        Pod patient = syncAt(
                seconds(0), pod("simulated.davit.io/ready-after: 5s", "containers: [" + probe.formatted(4) + "]"));
        assertThat(firstContainerStatus(patient).getStarted()).isFalse();
        assertThat(firstContainerStatus(syncAt(seconds(6), patient)).getStarted())
                .isTrue();
        events.clear();

        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/ready-after: 5s", """
                restartPolicy: Never
                containers: [%s]
                """.formatted(probe.formatted(2))));
        pod = syncAt(seconds(2), pod);
        assertThat(events)
                .endsWith(
                        "Unhealthy: Startup probe failed: dial tcp 198.18.0.2:80: connect: connection refused",
                        "Killing: Container c failed startup probe");
        assertThat(pod.getStatus().getPhase()).isEqualTo("Failed");
    }

    @Test
    void restartsAContainerWhoseImageHasChanged() {
        Pod pod = syncAt(seconds(0), pod("", ""));
        pod.getSpec().getContainers().getFirst().setImage("app:2");

        pod = syncAt(seconds(1), pod);
        assertThat(firstContainerStatus(pod).getImage()).isEqualTo("app:2");
        assertThat(firstContainerStatus(pod).getRestartCount()).isEqualTo(1);
        assertThat(formatCondition(pod, "Ready")).isEqualTo("True");

        pod.getSpec().getContainers().getFirst().setImage("registry.invalid/app:3");
        assertThat(formatCondition(syncAt(seconds(2), pod), "Ready")).startsWith("False");
    }

    @Test
    void reportsImagePullBackOffForUnresolvableRegistry() {
        Pod pod = syncAt(seconds(0), pod("", "containers: [{name: c, image: nowhere.invalid/app:1}]"));
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("ErrImagePull");

        pod = syncAt(seconds(10), pod);
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("ImagePullBackOff");
        assertThat(pod.getStatus().getPhase()).isEqualTo("Pending");
    }

    @Test
    void delaysContainerStartUntilReferencedConfigMapsExist() {
        Pod waiting = syncAt(seconds(0), pod("", """
                volumes: [{name: v, configMap: {name: files}}]
                containers: [{name: c, image: i, envFrom: [{configMapRef: {name: variables}}]}]
                """));
        assertThat(firstContainerStatus(waiting).getState().getWaiting().getReason())
                .isEqualTo("ContainerCreating");
        assertThat(waiting.getStatus().getPodIP()).isNull();
        assertThat(formatCondition(waiting, "PodReadyToStartContainers")).isEqualTo("False");
        assertThat(events)
                .containsExactly(
                        "FailedMount: MountVolume.SetUp failed for volume \"v\" : configmap \"files\" not found");
        assertThat(lastOutcome.nextSyncTime()).as("soon at first").contains(START_TIME.plusMillis(500));

        existingConfigMaps.add("files");
        waiting = syncAt(seconds(4), waiting);
        assertThat(firstContainerStatus(waiting).getState().getWaiting().getReason())
                .isEqualTo("CreateContainerConfigError");
        assertThat(firstContainerStatus(waiting).getState().getWaiting().getMessage())
                .isEqualTo("configmap \"variables\" not found");
        assertThat(lastOutcome.nextSyncTime()).as("later each time").contains(START_TIME.plusSeconds(8));

        existingConfigMaps.add("variables");
        assertThat(formatCondition(syncAt(seconds(8), waiting), "Ready")).isEqualTo("True");
    }

    @Test
    void keepsTheLastTerminationWhileAConfigMapIsMissing() {
        existingConfigMaps.add("variables");
        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/exit-code: '3'", """
                containers: [{name: c, image: i, envFrom: [{configMapRef: {name: variables}}]}]
                """));
        existingConfigMaps.clear();

        pod = syncAt(seconds(1), pod);
        assertThat(firstContainerStatus(pod).getState().getWaiting().getReason())
                .isEqualTo("CreateContainerConfigError");
        assertThat(firstContainerStatus(pod).getLastState().getTerminated().getExitCode())
                .isEqualTo(3);
        assertThat(pod.getStatus().getPhase()).isEqualTo("Running");

        existingConfigMaps.add("variables");
        assertThat(firstContainerStatus(syncAt(seconds(2), pod)).getRestartCount())
                .isEqualTo(1);
    }

    @Test
    void reportsInvalidSimulationAnnotationInWaitingMessage() {
        Pod pod = syncAt(seconds(0), pod("simulated.davit.io/run-for: long", ""));

        assertThat(firstContainerStatus(pod).getState().getWaiting().getMessage())
                .isEqualTo(
                        "annotation simulated.davit.io/run-for must be a duration such as 500ms, 5s or 2m, not long");
    }

    @Test
    void finishesPodDeletionAfterContainersExit() {
        Pod running = syncAt(seconds(0), pod("simulated.davit.io/stop-after: 4s", ""));
        Pod deleted = new PodBuilder(running)
                .editMetadata()
                .withDeletionTimestamp(START_TIME.plusSeconds(40).toString())
                .withDeletionGracePeriodSeconds(30L)
                .endMetadata()
                .build();

        syncAt(seconds(10), deleted);
        assertThat(lastOutcome.finished()).isFalse();
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(14));

        Pod over = syncAt(seconds(14), deleted);
        assertThat(lastOutcome.finished()).isTrue();
        assertThat(over.getStatus().getPhase()).isEqualTo("Succeeded");
        assertThat(events).contains("Killing: Stopping container c");
    }

    @Test
    void missingSecretEventsMentionThatThePodIsSimulated() {
        var unusedVolume = syncAt(Duration.ZERO, pod("", "volumes: [{name: tls, secret: {secretName: admission}}]"));
        var unusedVariable = syncAt(
                Duration.ZERO, pod("", "containers: [{name: c, image: i, envFrom: [{secretRef: {name: redis}}]}]"));

        assertThat(events)
                .filteredOn(event -> event.contains("not found. This pod is simulated"))
                .allMatch(event -> event.contains("create it yourself"))
                .extracting(event -> event.substring(0, event.indexOf(':')))
                .containsExactly("FailedMount", "Failed");
    }

    @Test
    void doesNotRestartASidecarAfterAnInitContainerHasFailed() {
        Pod initializing = syncAt(seconds(0), podWithFailingInitContainer());

        Pod failed = syncAt(seconds(6), initializing);

        assertThat(failed.getStatus().getInitContainerStatuses())
                .extracting(ContainerStatus::getRestartCount)
                .containsExactly(0, 0);
        assertThat(syncAt(seconds(6), failed).getStatus().getPhase()).isEqualTo("Failed");
    }

    @Test
    void reportsAFailedInitContainerBeforeItStopsSidecars() {
        Pod reported = syncAt(seconds(3), syncAt(seconds(0), podWithFailingInitContainer()));

        assertThat(events).noneMatch(event -> event.startsWith("Killing"));
        assertThat(lastOutcome.nextSyncTime()).contains(START_TIME.plusSeconds(3));
        assertThat(syncAt(seconds(3), reported).getStatus().getPhase()).isEqualTo("Failed");
        assertThat(events).contains("Killing: Stopping container sidecar");
    }

    private static Pod podWithFailingInitContainer() {
        return pod(
                "simulated.davit.io/run-for.sidecar: 5s, simulated.davit.io/run-for.init: 2s,"
                        + " simulated.davit.io/exit-code.init: '4'",
                """
                restartPolicy: Never
                initContainers: [{name: sidecar, image: i, restartPolicy: Always}, {name: init, image: i}]
                """);
    }
}
