package io.davit.backup.drill;

import io.davit.crds.backup.Drill;
import io.davit.locations.BackupException;
import io.davit.locations.FailureCause;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits for the Jobs of a drill's checks, and explains those that fail or hang. */
final class CheckMonitor {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration MAX_CLEANUP_TIME = Duration.ofMinutes(5);
    private static final int POLL_SECONDS = 2;
    private static final int MAX_OUTPUT_LINES = 20;
    private static final int MAX_OUTPUT_LENGTH = 1_000;
    private static final int MAX_PROGRESS_LENGTH = 200;

    private final KubernetesClient client;
    private final InstantSource clock;

    /** Somewhat before the drill's own deadline, which would end it without a word about the check. */
    private final Instant deadline;

    /** @param drillSeconds how long the drill may take from now; null for no limit */
    CheckMonitor(KubernetesClient client, InstantSource clock, @Nullable Integer drillSeconds) {
        this.client = client;
        this.clock = clock;
        this.deadline = drillSeconds == null
                ? Instant.MAX
                : clock.instant().plusSeconds(drillSeconds - Math.min(drillSeconds / 5, MAX_CLEANUP_TIME.toSeconds()));
    }

    /** @throws BackupException unless the command succeeds in time */
    void awaitSuccess(Drill.Check check, Job job, Consumer<String> progress) {
        Instant created = clock.instant();
        while (!awaitEnd(job)) {
            Pod pod = findPod(job).orElse(null);
            Instant now = clock.instant();
            ContainerStatus container = containers(pod).findFirst().orElse(null);
            if (pod == null || container == null || container.getState().getWaiting() != null) {
                if (now.isAfter(deadline) || now.isAfter(created.plus(START_TIMEOUT))) {
                    throw failure(
                            check,
                            "did not start: see kubectl get events -n "
                                    + job.getMetadata().getNamespace());
                }
            } else if (container.getState().getRunning() != null) {
                Instant started =
                        Instant.parse(container.getState().getRunning().getStartedAt());
                String output = readOutput(pod, container);
                if (now.isAfter(deadline(check, started))) {
                    throw failure(
                            check,
                            "did not finish within %d seconds: %s"
                                    .formatted(
                                            Duration.between(started, now).toSeconds(),
                                            tail(output, MAX_OUTPUT_LENGTH)));
                }
                String lastLine = output.substring(output.lastIndexOf('\n') + 1);
                progress.accept("running check %s: %s".formatted(check.name(), tail(lastLine, MAX_PROGRESS_LENGTH)));
            }
        }
        Job ended = client.resource(job).get();
        if (ended == null || !hasCondition(ended, "Complete")) {
            throw explainFailure(check, findPod(job).orElse(null));
        }
    }

    private Instant deadline(Drill.Check check, Instant started) {
        Integer seconds = check.timeoutSeconds();
        return seconds == null || started.plusSeconds(seconds).isAfter(deadline)
                ? deadline
                : started.plusSeconds(seconds);
    }

    private static BackupException explainFailure(Drill.Check check, @Nullable Pod pod) {
        Stream<ContainerStatus> probe = Stream.ofNullable(pod)
                .flatMap(each -> each.getStatus().getInitContainerStatuses().stream())
                .filter(container -> container.getName().equals(NetworkProbe.CONTAINER_NAME));
        return findFailure(probe)
                .map(end -> NetworkProbe.failure(check.name(), end))
                .orElseGet(() -> failure(
                        check,
                        findFailure(containers(pod))
                                .map(end -> "failed with exit code %d: %s"
                                        .formatted(
                                                end.getExitCode(),
                                                tail(
                                                        Objects.requireNonNullElse(end.getMessage(), "")
                                                                .strip(),
                                                        MAX_OUTPUT_LENGTH)))
                                .orElse("was deleted or evicted")));
    }

    private static Optional<ContainerStateTerminated> findFailure(Stream<ContainerStatus> containers) {
        return containers
                .flatMap(container -> Stream.ofNullable(container.getState().getTerminated()))
                .filter(end -> end.getExitCode() != 0)
                .findFirst();
    }

    /** Returns false if the Job is still active after the poll interval. */
    private boolean awaitEnd(Job job) {
        try {
            client.resource(job)
                    .waitUntilCondition(
                            now -> now == null || hasCondition(now, "Complete") || hasCondition(now, "Failed"),
                            POLL_SECONDS,
                            TimeUnit.SECONDS);
            return true;
        } catch (KubernetesClientTimeoutException e) {
            return false;
        }
    }

    private static boolean hasCondition(Job job, String type) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals(type) && each.getStatus().equals("True"));
    }

    private Optional<Pod> findPod(Job job) {
        return client
                .pods()
                .inNamespace(job.getMetadata().getNamespace())
                .withLabelSelector(job.getSpec().getSelector())
                .list()
                .getItems()
                .stream()
                .findFirst();
    }

    private static Stream<ContainerStatus> containers(@Nullable Pod pod) {
        return Stream.ofNullable(pod).flatMap(each -> each.getStatus().getContainerStatuses().stream());
    }

    /** A node that does not serve logs must not fail the check. */
    private String readOutput(Pod pod, ContainerStatus container) {
        try {
            return client.pods()
                    .resource(pod)
                    .inContainer(container.getName())
                    .limitBytes(MAX_OUTPUT_LINES * MAX_OUTPUT_LENGTH)
                    .tailingLines(MAX_OUTPUT_LINES)
                    .getLog()
                    .strip();
        } catch (KubernetesClientException e) {
            return "its output cannot be read: " + FailureCause.describe(e);
        }
    }

    private static String tail(String output, int length) {
        return output.isEmpty() ? "no output" : output.substring(Math.max(0, output.length() - length));
    }

    static BackupException failure(Drill.Check check, String problem) {
        return new BackupException("CheckFailed", "check " + check.name() + " " + problem);
    }
}
