package io.davit.kubelet;

import io.davit.kubelet.ContainerRuntime.Exited;
import io.davit.kubelet.ContainerRuntime.Running;
import io.davit.kubelet.ContainerRuntime.StartFailed;
import io.davit.kubelet.ContainerRuntime.StartPending;
import io.davit.kubelet.ContainerRuntime.Started;
import io.davit.kubelet.ContainerRuntime.Unhealthy;
import io.davit.kubelet.configuration.PodReferenceChecker;
import io.davit.model.internal.ExponentialBackoff;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateTerminatedBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes a container's next status from its last reported one: starts it, observes its exit, and restarts it with
 * backoff.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts">How pods handle
 *     problems with containers</a>
 */
final class ContainerLifecycle {

    private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(500);
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(5));
    private static final Duration BACKOFF_RESET_AFTER = Duration.ofMinutes(10);
    private static final String ERR_IMAGE_PULL_REASON = "ErrImagePull";
    private static final String INVALID_IMAGE_NAME_REASON = "InvalidImageName";
    private static final String FAILED_REASON = "Failed";
    private static final String ERR_IMAGE_NEVER_PULL_REASON = "ErrImageNeverPull";
    private static final int SIGKILL_EXIT_CODE = 137;

    private final Pod pod;
    private final ContainerRuntime runtime;
    private final PodReferenceChecker references;
    private final Instant now;
    private final PodSyncResult podSyncResult;

    ContainerLifecycle(
            Pod pod,
            ContainerRuntime runtime,
            PodReferenceChecker references,
            Instant now,
            PodSyncResult podSyncResult) {
        this.pod = pod;
        this.runtime = runtime;
        this.references = references;
        this.now = now;
        this.podSyncResult = podSyncResult;
    }

    /** Returns the status of a container that has not started. */
    static ContainerStatus waitingStatus(Container container, String reason) {
        return new ContainerStatusBuilder()
                .withName(container.getName())
                .withImage(container.getImage())
                .withImageID("")
                .withReady(false)
                .withStarted(false)
                .withRestartCount(0)
                .withState(waitingState(reason, null))
                .build();
    }

    /** @param restartPolicy {@code Always}, {@code OnFailure} or {@code Never} */
    ContainerStatus syncContainer(Container container, ContainerStatus reported, String restartPolicy) {
        ContainerStatus status = reported;
        boolean wasReady = Boolean.TRUE.equals(reported.getReady());
        while (true) {
            Optional<ContainerStateTerminated> termination = lastTermination(status);
            if (status.getState().getRunning() != null) {
                switch (runtime.inspect(pod, container, status, now)) {
                    case Running running -> {
                        running.nextChangeTime().ifPresent(podSyncResult::requeueAt);
                        if (wasReady) { // or has just been started
                            running.readinessError()
                                    .ifPresent(error ->
                                            podSyncResult.addEvent(ProbeFailure.unhealthyEvent("Readiness", error)));
                        }
                        return new ContainerStatusBuilder(status)
                                .withStarted(running.started())
                                .withReady(running.ready())
                                .build();
                    }
                    case Exited exited -> status = terminatedStatus(status, exited);
                    case Unhealthy unhealthy -> {
                        ProbeFailure failure = new ProbeFailure(pod, container, unhealthy);
                        Exited killed = failure.stopContainer(runtime);
                        if (killed.time().isAfter(now)) {
                            podSyncResult.requeueAt(killed.time());
                            return status;
                        }
                        failure.recordEvents(podSyncResult, restartPolicy);
                        status = terminatedStatus(status, killed);
                    }
                }
            } else if (termination.isPresent() && !shouldRestart(termination.get(), restartPolicy)) {
                return status;
            } else if (termination.isPresent()
                    && !restartBackoff(status, termination.get()).isZero()
                    && now.isBefore(restartTime(status, termination.get()))) {
                return backOffStatus(container, status, termination.get());
            } else {
                ContainerStatus started = start(container, status, termination);
                if (started.getState().getRunning() == null) {
                    return started;
                }
                status = started;
                wasReady = true;
            }
        }
    }

    /** Stops a running container of a terminating pod. Its readiness is still reported, for connection draining. */
    ContainerStatus stop(Container container, ContainerStatus status, Instant requestedAt, Instant deadline) {
        if (status.getState().getRunning() == null) {
            return status;
        }
        recordRuntimeEvent(PodEvent.normal("Killing", "Stopping container " + container.getName()));
        Exited termination = runtime.stop(pod, container, requestedAt, deadline);
        if (termination.time().isAfter(now)) {
            podSyncResult.requeueAt(termination.time());
            return runtime.inspect(pod, container, status, now) instanceof Running running
                    ? new ContainerStatusBuilder(status)
                            .withReady(running.ready())
                            .build()
                    : status;
        }
        return terminatedStatus(status, termination);
    }

    /** Returns the final status of a container that was waiting when its pod terminated. */
    static ContainerStatus terminatedWhileWaitingStatus(ContainerStatus status) {
        if (status.getState().getWaiting() == null) {
            return status;
        }
        ContainerStateTerminated last = lastTermination(status)
                .orElseGet(() -> new ContainerStateTerminatedBuilder()
                        .withExitCode(SIGKILL_EXIT_CODE)
                        .withReason("ContainerStatusUnknown")
                        .withMessage("The container could not be located when the pod was terminated")
                        .build());
        return new ContainerStatusBuilder(status)
                .withState(new ContainerStateBuilder().withTerminated(last).build())
                .build();
    }

    private ContainerStatus start(
            Container container, ContainerStatus status, Optional<ContainerStateTerminated> before) {
        Optional<String> missing = references.checkEnvironment(container);
        if (missing.isPresent()) {
            return startFailedStatus(container, status, new StartFailed("CreateContainerConfigError", missing.get()));
        }
        int attempt = before.isPresent() ? status.getRestartCount() + 1 : status.getRestartCount();
        return switch (runtime.start(pod, container, attempt, now)) {
            case StartPending preparing -> {
                podSyncResult.requeueAt(preparing.readyAt());
                yield status;
            }
            case StartFailed startFailed -> startFailedStatus(container, status, startFailed);
            case Started started -> {
                recordRuntimeEvent(PodEvent.normal(
                        "Pulled",
                        "Container image \"%s\" already present on machine and can be accessed by the pod"
                                .formatted(container.getImage())));
                recordRuntimeEvent(PodEvent.normal("Created", "Container created"));
                recordRuntimeEvent(PodEvent.normal("Started", "Container started"));
                yield new ContainerStatusBuilder(status)
                        .withContainerID(started.id())
                        .withImage(container.getImage())
                        .withImageID(started.imageId())
                        .withRestartCount(attempt)
                        .withLastState(before.map(termination -> new ContainerStateBuilder()
                                        .withTerminated(termination)
                                        .build())
                                .orElse(status.getLastState()))
                        .withState(new ContainerStateBuilder()
                                .withNewRunning(formatTime(started.time()))
                                .build())
                        .build();
            }
        };
    }

    private void recordRuntimeEvent(PodEvent podEvent) {
        if (!runtime.recordsEvents()) {
            podSyncResult.addEvent(podEvent);
        }
    }

    /**
     * Returns the next retry time. What the pod waits for may be created any moment, so the delay starts short and
     * doubles.
     */
    static Instant nextRetryTime(Pod pod, Instant now, Duration maxBackoff) {
        Instant start = pod.getStatus() == null || pod.getStatus().getStartTime() == null
                ? now
                : Instant.parse(pod.getStatus().getStartTime());
        long waited = Duration.between(start, now).toMillis();
        return now.plusMillis(Math.clamp(waited, MIN_RETRY_DELAY.toMillis(), maxBackoff.toMillis()));
    }

    private ContainerStatus startFailedStatus(Container container, ContainerStatus status, StartFailed startFailed) {
        boolean pull = startFailed.reason().equals(ERR_IMAGE_PULL_REASON);
        podSyncResult.requeueAt(pull ? now.plus(BACKOFF.initial()) : nextRetryTime(pod, now, BACKOFF.initial()));
        boolean again = pull
                && status.getState().getWaiting() != null
                && (ERR_IMAGE_PULL_REASON.equals(status.getState().getWaiting().getReason())
                        || "ImagePullBackOff"
                                .equals(status.getState().getWaiting().getReason()));
        if (again) {
            String backoff = "Back-off pulling image \"%s\"".formatted(container.getImage());
            podSyncResult.addEvent(PodEvent.normal("BackOff", backoff));
            podSyncResult.addEvent(PodEvent.warning(FAILED_REASON, "Error: ImagePullBackOff"));
            return new ContainerStatusBuilder(status)
                    .withState(waitingState("ImagePullBackOff", backoff + ": ErrImagePull: " + startFailed.message()))
                    .build();
        }
        if (pull) {
            recordRuntimeEvent(PodEvent.normal("Pulling", "Pulling image \"%s\"".formatted(container.getImage())));
            recordRuntimeEvent(PodEvent.warning(
                    FAILED_REASON,
                    "Failed to pull image \"%s\": %s".formatted(container.getImage(), startFailed.message())));
        } else if (startFailed.reason().equals(INVALID_IMAGE_NAME_REASON)) {
            podSyncResult.addEvent(PodEvent.warning("InspectFailed", startFailed.message()));
        } else if (startFailed.reason().equals(ERR_IMAGE_NEVER_PULL_REASON)) {
            podSyncResult.addEvent(PodEvent.warning(ERR_IMAGE_NEVER_PULL_REASON, startFailed.message()));
        }
        boolean named = pull
                || startFailed.reason().equals(ERR_IMAGE_NEVER_PULL_REASON)
                || startFailed.reason().equals(INVALID_IMAGE_NAME_REASON);
        podSyncResult.addEvent(
                PodEvent.warning(FAILED_REASON, "Error: " + (named ? startFailed.reason() : startFailed.message())));
        return new ContainerStatusBuilder(status)
                .withLastState(status.getState().getTerminated() == null ? status.getLastState() : status.getState())
                .withState(waitingState(startFailed.reason(), startFailed.message()))
                .build();
    }

    private static ContainerStatus terminatedStatus(ContainerStatus status, Exited termination) {
        ContainerStateTerminated terminated = new ContainerStateTerminated();
        terminated.setContainerID(status.getContainerID());
        terminated.setExitCode(termination.exitCode());
        terminated.setReason(termination.reason());
        termination.message().ifPresent(terminated::setMessage);
        terminated.setStartedAt(status.getState().getRunning().getStartedAt());
        terminated.setFinishedAt(formatTime(termination.time()));
        return new ContainerStatusBuilder(status)
                .withReady(false)
                .withStarted(false)
                .withState(
                        new ContainerStateBuilder().withTerminated(terminated).build())
                .build();
    }

    private ContainerStatus backOffStatus(
            Container container, ContainerStatus status, ContainerStateTerminated termination) {
        Instant restart = restartTime(status, termination);
        podSyncResult.requeueAt(restart);
        String name = container.getName();
        String podDescription = "%s_%s(%s)"
                .formatted(
                        pod.getMetadata().getName(),
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getUid());
        if (status.getState().getTerminated() != null) {
            podSyncResult.addEvent(PodEvent.warning(
                    "BackOff", "Back-off restarting failed container %s in pod %s".formatted(name, podDescription)));
        }
        String backoff = formatBackoff(restartBackoff(status, termination));
        return new ContainerStatusBuilder(status)
                .withLastState(
                        new ContainerStateBuilder().withTerminated(termination).build())
                .withState(waitingState(
                        "CrashLoopBackOff",
                        "back-off %s restarting failed container=%s pod=%s".formatted(backoff, name, podDescription)))
                .build();
    }

    /** Returns the container's last termination, if it has run and is not running now. */
    private static Optional<ContainerStateTerminated> lastTermination(ContainerStatus status) {
        ContainerState state = status.getState();
        if (state.getRunning() != null) {
            return Optional.empty();
        }
        return state.getTerminated() != null || status.getLastState() == null
                ? Optional.ofNullable(state.getTerminated())
                : Optional.ofNullable(status.getLastState().getTerminated());
    }

    private static boolean shouldRestart(ContainerStateTerminated termination, String restartPolicy) {
        return restartPolicy.equals("Always") || (restartPolicy.equals("OnFailure") && termination.getExitCode() != 0);
    }

    private static Instant restartTime(ContainerStatus status, ContainerStateTerminated termination) {
        return Instant.parse(termination.getFinishedAt()).plus(restartBackoff(status, termination));
    }

    /** Returns the restart backoff, which is zero for the first restart and after a long run. */
    static Duration restartBackoff(ContainerStatus status, ContainerStateTerminated termination) {
        Duration ran =
                Duration.between(Instant.parse(termination.getStartedAt()), Instant.parse(termination.getFinishedAt()));
        int restarts = status.getRestartCount();
        if (restarts == 0 || ran.compareTo(BACKOFF_RESET_AFTER) >= 0) {
            return Duration.ZERO;
        }
        return BACKOFF.delayAfter(restarts - 1);
    }

    private static String formatBackoff(Duration backoff) {
        return backoff.toMinutes() == 0
                ? backoff.toSeconds() + "s"
                : backoff.toMinutes() + "m" + backoff.toSecondsPart() + "s";
    }

    private static ContainerState waitingState(String reason, @Nullable String message) {
        return new ContainerStateBuilder()
                .withNewWaiting()
                .withReason(reason)
                .withMessage(message)
                .endWaiting()
                .build();
    }

    static String formatTime(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
