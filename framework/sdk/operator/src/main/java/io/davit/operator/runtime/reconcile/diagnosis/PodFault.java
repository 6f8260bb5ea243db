package io.davit.operator.runtime.reconcile.diagnosis;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Why a pod does not run, according to its status or its Events. All methods are pure.
 *
 * @param reason the one that kubectl shows. It stays the same while the kubelet alternates between attempts and backoff.
 * @param restarts those of the container that crashes
 * @param logsCommand shows more; empty if none does
 */
public record PodFault(String reason, String cause, int restarts, String logsCommand) {

    private static final String IMAGE_PULL_BACK_OFF = "ImagePullBackOff";
    private static final String CRASH_LOOP_BACK_OFF = "CrashLoopBackOff";
    private static final String UNHEALTHY = "Unhealthy";
    private static final Set<String> STARTING_REASONS = Set.of("ContainerCreating", "PodInitializing");
    private static final Set<String> VOLUME_REASONS = Set.of("FailedMount", "FailedAttachVolume", "FailedMapVolume");
    private static final int MAX_DETAIL_LENGTH = 400;

    /** Probes fail as a matter of course while a container starts. */
    private static final Duration PROBE_GRACE_PERIOD = Duration.ofMinutes(2);

    PodFault(String reason, String cause) {
        this(reason, cause, 0, "");
    }

    public String message() {
        return logsCommand.isEmpty() ? cause : cause + "; see " + logsCommand;
    }

    PodFault withoutCommand() {
        return new PodFault(reason, cause, restarts, "");
    }

    public static Optional<PodFault> fromStatus(Pod pod) {
        PodStatus status = pod.getStatus();
        if (status == null) {
            return Optional.empty();
        }
        if ("Failed".equals(status.getPhase()) && status.getReason() != null) {
            return Optional.of(
                    new PodFault(status.getReason(), "the kubelet has stopped it" + detail(status.getMessage())));
        }
        return status.getConditions().stream()
                .filter(each -> "PodScheduled".equals(each.getType()) && "False".equals(each.getStatus()))
                .findFirst()
                .map(each -> new PodFault(
                        Objects.requireNonNullElse(each.getReason(), "Unschedulable"),
                        "it cannot be scheduled" + detail(each.getMessage())))
                .or(() -> containersOf(pod)
                        .flatMap(each -> fromContainer(pod, each).stream())
                        .findFirst());
    }

    /** Finds what only Events tell: a volume that does not mount, or a probe that keeps failing. */
    static Optional<PodFault> fromEvents(Pod pod, List<Event> warnings, Instant now) {
        return fromSetupEvents(pod, warnings).or(() -> fromProbeEvents(pod, warnings, now));
    }

    /** Finds why none of the pod's containers has been created. */
    public static Optional<PodFault> fromSetupEvents(Pod pod, List<Event> warnings) {
        if (containersOf(pod).anyMatch(each -> each.getState().getWaiting() == null)) {
            return Optional.empty();
        }
        return latest(warnings, VOLUME_REASONS)
                .map(event -> from(event, "a volume does not mount"))
                .or(() -> latest(warnings, Set.of("FailedCreatePodSandBox"))
                        .map(event -> from(event, "its sandbox cannot be created")));
    }

    private static Optional<PodFault> fromProbeEvents(Pod pod, List<Event> warnings, Instant now) {
        boolean overdue = containersOf(pod)
                .filter(each -> !Boolean.TRUE.equals(each.getReady()))
                .map(each -> each.getState().getRunning())
                .anyMatch(running -> running != null
                        && running.getStartedAt() != null
                        && Instant.parse(running.getStartedAt())
                                .plus(PROBE_GRACE_PERIOD)
                                .isBefore(now));
        return latest(warnings, Set.of(UNHEALTHY)).filter(event -> overdue).map(event -> from(event, "a probe fails"));
    }

    /** Finds why a workload's controller cannot create a pod, as for a quota. */
    static Optional<PodFault> fromWorkloadEvents(List<Event> warnings) {
        return latest(warnings, Set.of("FailedCreate")).map(event -> creationFailed(event.getMessage()));
    }

    static PodFault creationFailed(@Nullable String message) {
        return new PodFault("FailedCreate", "a pod cannot be created" + detail(message));
    }

    /** Returns whether damaged data or a lost volume could be behind this, so that a new member would not have it. */
    boolean mayComeFromData() {
        return reason.equals(CRASH_LOOP_BACK_OFF) || reason.equals(UNHEALTHY) || VOLUME_REASONS.contains(reason);
    }

    public static Stream<ContainerStatus> containersOf(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()))
                .filter(each -> each.getState() != null);
    }

    /** Returns the termination that keeps a container from running, unless something else does. */
    public static Optional<ContainerStateTerminated> crashOf(ContainerStatus status) {
        return Boolean.TRUE.equals(status.getReady()) || cannotStart(status) ? Optional.empty() : lastFailure(status);
    }

    private static boolean cannotStart(ContainerStatus status) {
        ContainerStateWaiting waiting = status.getState().getWaiting();
        String reason = waiting == null ? null : waiting.getReason();
        return reason != null && !reason.equals(CRASH_LOOP_BACK_OFF) && !STARTING_REASONS.contains(reason);
    }

    public static Optional<PodFault> fromContainer(Pod pod, ContainerStatus status) {
        if (Boolean.TRUE.equals(status.getReady()) || !cannotStart(status)) {
            return crashOf(status).map(failure -> fromTermination(pod, status, failure));
        }
        ContainerStateWaiting waiting = status.getState().getWaiting();
        String reason = waiting.getReason();
        String container = "container " + status.getName();
        return Optional.of(
                reason.equals("ErrImagePull") || reason.equals(IMAGE_PULL_BACK_OFF)
                        ? new PodFault(
                                IMAGE_PULL_BACK_OFF,
                                container + " cannot pull the image " + status.getImage()
                                        + detail(waiting.getMessage()))
                        : new PodFault(reason, container + " cannot start" + detail(waiting.getMessage())));
    }

    /** A container that runs again after its first failure may just be starting. */
    private static Optional<ContainerStateTerminated> lastFailure(ContainerStatus status) {
        ContainerState state = status.getState();
        if (state.getTerminated() != null) {
            return Optional.of(state.getTerminated()).filter(each -> !Objects.equals(each.getExitCode(), 0));
        }
        boolean repeated = state.getWaiting() != null || Objects.requireNonNullElse(status.getRestartCount(), 0) > 1;
        return Optional.ofNullable(status.getLastState())
                .map(ContainerState::getTerminated)
                .filter(any -> repeated);
    }

    /** A container's own termination message is left out, because it may be the end of its log. */
    private static PodFault fromTermination(Pod pod, ContainerStatus status, ContainerStateTerminated failure) {
        String container = "container " + status.getName();
        if ("OOMKilled".equals(failure.getReason())) {
            return new PodFault("OOMKilled", container + " is out of memory");
        }
        if ("StartError".equals(failure.getReason())) {
            return new PodFault("StartError", container + " cannot start" + detail(failure.getMessage()));
        }
        boolean restarts = !"Never".equals(pod.getSpec().getRestartPolicy());
        return new PodFault(
                restarts ? CRASH_LOOP_BACK_OFF : "Error",
                "%s exits with code %d".formatted(container, failure.getExitCode()),
                Objects.requireNonNullElse(status.getRestartCount(), 0),
                "kubectl logs -n %s %s -c %s%s"
                        .formatted(
                                pod.getMetadata().getNamespace(),
                                pod.getMetadata().getName(),
                                status.getName(),
                                restarts ? " --previous" : ""));
    }

    private static Optional<Event> latest(List<Event> events, Set<String> reasons) {
        return events.stream()
                .filter(event -> reasons.contains(String.valueOf(event.getReason())))
                .max(Comparator.comparing(event -> Objects.requireNonNullElse(event.getLastTimestamp(), "")));
    }

    private static PodFault from(Event event, String summary) {
        return new PodFault(event.getReason(), summary + detail(event.getMessage()));
    }

    private static String detail(@Nullable String message) {
        return message == null || message.isBlank()
                ? ""
                : ": " + StringUtils.truncate(message.strip().replaceAll("\\s+", " "), MAX_DETAIL_LENGTH);
    }
}
