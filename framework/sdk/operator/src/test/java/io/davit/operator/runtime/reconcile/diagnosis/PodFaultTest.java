package io.davit.operator.runtime.reconcile.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statuses have the form in which the kubelet writes them. */
class PodFaultTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ImagePullBackOff           | state: {waiting: {reason: ErrImagePull, message: not found}}
            ImagePullBackOff           | state: {waiting: {reason: ImagePullBackOff}}
            InvalidImageName           | state: {waiting: {reason: InvalidImageName}}
            CreateContainerConfigError | state: {waiting: {reason: CreateContainerConfigError, message: no secret}}
            CrashLoopBackOff           | state: {terminated: {exitCode: 1, reason: Error}}
            CrashLoopBackOff           | state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 0}}
            CrashLoopBackOff           | state: {running: {}}, restartCount: 2, lastState: {terminated: {exitCode: 1}}
            OOMKilled                  | state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}
            StartError                 | state: {terminated: {exitCode: 128, reason: StartError, message: no such file}}
                                       | state: {running: {}}, restartCount: 1, lastState: {terminated: {exitCode: 1}}
                                       | state: {waiting: {reason: ContainerCreating}}
                                       | state: {terminated: {exitCode: 0, reason: Completed}}
            """)
    void findsTheReasonOfAContainer(@Nullable String reason, String status) {
        assertThat(PodFault.fromStatus(pod(status)).map(PodFault::reason)).isEqualTo(Optional.ofNullable(reason));
    }

    @Test
    void leavesOutWhatTheContainerHasWritten() {
        Pod pod = pod("state: {terminated: {exitCode: 1, reason: Error, message: the password is hunter2}}");

        assertThat(PodFault.fromStatus(pod).orElseThrow().message())
                .contains("kubectl logs -n shop a -c main")
                .doesNotContain("hunter2");
    }

    @Test
    void ignoresAVolumeThatHasMountedSinceAndTheProbesOfAContainerThatIsStarting() {
        List<Event> events = List.of(warning("FailedMount"), warning("Unhealthy"));
        Pod running = pod("state: {running: {startedAt: '2026-01-01T11:59:00Z'}}");

        assertThat(PodFault.fromEvents(pod("state: {waiting: {reason: ContainerCreating}}"), events, NOW))
                .map(PodFault::reason)
                .contains("FailedMount");
        assertThat(PodFault.fromEvents(running, events, NOW)).isEmpty();
        assertThat(PodFault.fromEvents(running, events, NOW.plusSeconds(120)))
                .map(PodFault::reason)
                .contains("Unhealthy");
    }

    private static Event warning(String reason) {
        return new EventBuilder().withReason(reason).withMessage("details").build();
    }

    private static Pod pod(String containerStatus) {
        return new KubernetesSerialization().unmarshal("""
                metadata: {namespace: shop, name: a}
                spec: {restartPolicy: Always}
                status:
                  containerStatuses: [{name: main, image: app, ready: false, %s}]
                """.formatted(containerStatus), Pod.class);
    }
}
