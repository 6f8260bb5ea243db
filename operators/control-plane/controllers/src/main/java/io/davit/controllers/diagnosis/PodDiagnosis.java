package io.davit.controllers.diagnosis;

import io.davit.controllers.diagnosis.Diagnosis.Symptom;
import io.davit.controllers.workloads.PodStates;
import io.davit.operator.runtime.api.ObjectSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why a pod does not start or keeps failing. */
final class PodDiagnosis {

    private static final String CRASH_LOOP_BACK_OFF = "CrashLoopBackOff";
    private static final Set<String> STARTING_REASONS = Set.of("ContainerCreating", "PodInitializing");
    private static final int EXIT_NOT_EXECUTABLE = 126;
    private static final int EXIT_NOT_FOUND = 127;
    private static final int MAX_LOG_LINE_BYTES = 500;

    private final ObjectSource cluster;
    private final ObjectSource.Server server;
    private final Pod pod;

    /**
     * @param server the source of container logs
     */
    PodDiagnosis(ObjectSource cluster, ObjectSource.Server server, Pod pod) {
        this.cluster = cluster;
        this.server = server;
        this.pod = pod;
    }

    List<String> findCauses() {
        String node = pod.getSpec().getNodeName();
        return node == null || node.isEmpty() ? schedulingCauses() : containerCauses();
    }

    /** Returns whether something has gone wrong, as opposed to a pod that is starting or has not passed its probes. */
    boolean hasFault() {
        return !PodStates.isScheduled(pod)
                || "Failed".equals(pod.getStatus().getPhase())
                || containerStatuses().anyMatch(PodDiagnosis::hasFault);
    }

    private static boolean hasFault(ContainerStatus status) {
        return !Boolean.TRUE.equals(status.getReady())
                && (lastFailure(status) != null
                        || (status.getState().getWaiting() instanceof ContainerStateWaiting waiting
                                && !STARTING_REASONS.contains(String.valueOf(waiting.getReason()))));
    }

    /** Returns the statuses of the containers, starting with those that have failed or cannot start. */
    private Stream<ContainerStatus> containerStatuses() {
        return Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .sorted(Comparator.comparing(each -> !hasFault(each)));
    }

    private List<String> schedulingCauses() {
        List<String> causes = new ArrayList<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            if (volume.getPersistentVolumeClaim() != null) {
                String name = volume.getPersistentVolumeClaim().getClaimName();
                Optional<PersistentVolumeClaim> claim = cluster.find(
                        PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), name);
                if (claim.isEmpty()) {
                    causes.add("PVC " + name + " does not exist");
                } else if (!PvcDiagnosis.waitsForFirstConsumer(claim.get(), cluster)) {
                    PvcDiagnosis.findCause(claim.get(), cluster)
                            .ifPresent(reason -> causes.add("PVC " + name + " is not bound: " + reason));
                }
            }
        }
        causes.add(conditionSymptoms(pod).stream()
                .filter(each -> each.source().startsWith("PodScheduled"))
                .map(Symptom::message)
                .findFirst()
                .map(message -> "it has no node: " + message)
                .orElse("it is not scheduled, and no scheduler has processed it: is %s running?"
                        .formatted(pod.getSpec().getSchedulerName())));
        return causes;
    }

    private List<String> containerCauses() {
        PodStatus status = pod.getStatus();
        List<String> causes = containerStatuses()
                .flatMap(each -> containerCause(each).stream())
                .toList();
        if (!causes.isEmpty() || PodStates.isReady(pod) || "Succeeded".equals(status.getPhase())) {
            return causes;
        }
        return List.of(
                status.getMessage() == null
                        ? "it is not ready, and its containers report no cause: see davit explain node "
                                + pod.getSpec().getNodeName()
                        : status.getMessage());
    }

    private Optional<String> containerCause(ContainerStatus status) {
        String name = "container " + status.getName();
        ContainerStateWaiting waiting = status.getState().getWaiting();
        ContainerStateTerminated last = lastFailure(status);
        if (last != null
                && !Boolean.TRUE.equals(status.getReady())
                && (waiting == null || CRASH_LOOP_BACK_OFF.equals(waiting.getReason()))) {
            return Optional.of(name + " " + describeTermination(status, last));
        }
        if (waiting != null) {
            return Optional.of("%s waits: %s%s"
                    .formatted(
                            name,
                            waiting.getReason(),
                            waiting.getMessage() == null ? "" : ", " + waiting.getMessage()));
        }
        return status.getState().getRunning() != null && !Boolean.TRUE.equals(status.getReady())
                ? Optional.of(name + " runs, but its probes have not passed")
                : Optional.empty();
    }

    /** Returns the container's last failed termination, or null if it never failed. */
    private static @Nullable ContainerStateTerminated lastFailure(ContainerStatus status) {
        ContainerStateTerminated now = status.getState().getTerminated();
        ContainerStateTerminated before =
                status.getLastState() == null ? null : status.getLastState().getTerminated();
        ContainerStateTerminated last = now != null ? now : before;
        return last == null || last.getExitCode() == 0 ? null : last;
    }

    private String describeTermination(ContainerStatus status, ContainerStateTerminated last) {
        if ("OOMKilled".equals(last.getReason())) {
            return "was killed because it needs more memory than " + describeMemoryLimit(status.getName());
        }
        String logLine = lastLogLine(status);
        return switch (last.getExitCode()) {
                    case EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND ->
                        "exits with code %d: its command cannot be started".formatted(last.getExitCode());
                    default -> "fails with exit code " + last.getExitCode();
                }
                + (logLine.isEmpty() ? "" : ", with the message: " + logLine);
    }

    /** Returns the last line of the container's log, or an empty string if it cannot be read. */
    private String lastLogLine(ContainerStatus status) {
        String path = "/api/v1/namespaces/%s/pods/%s/log?tailLines=1&container=%s&previous=%s"
                .formatted(
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getName(),
                        status.getName(),
                        status.getState().getRunning() != null);
        try (InputStream log = server.read(path)) {
            return new String(log.readNBytes(MAX_LOG_LINE_BYTES), StandardCharsets.UTF_8).strip();
        } catch (IOException | RuntimeException e) {
            return "";
        }
    }

    private String describeMemoryLimit(String container) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .filter(each -> each.getName().equals(container))
                .map(Container::getResources)
                .filter(each -> each != null && each.getLimits() != null)
                .map(each -> each.getLimits().get("memory"))
                .filter(Objects::nonNull)
                .map(each -> "its limit of " + each)
                .findFirst()
                .orElse("its node has");
    }

    static List<Symptom> conditionSymptoms(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(each -> "False".equals(each.getStatus()))
                .map(PodDiagnosis::toSymptom)
                .toList();
    }

    private static Symptom toSymptom(PodCondition condition) {
        return new Symptom(
                condition.getType() + "=" + condition.getStatus(),
                Objects.toString(condition.getReason(), ""),
                Objects.toString(condition.getMessage(), ""));
    }
}
