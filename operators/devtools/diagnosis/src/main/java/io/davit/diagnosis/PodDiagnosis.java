package io.davit.diagnosis;

import io.davit.controllers.workloads.PodStates;
import io.davit.diagnosis.Diagnosis.Symptom;
import io.davit.diagnosis.tree.ContainerLogs;
import io.davit.operator.runtime.api.ObjectSource;
import io.davit.operator.runtime.reconcile.diagnosis.PodFault;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a pod does not start or keeps failing. */
final class PodDiagnosis {

    private static final int EXIT_NOT_EXECUTABLE = 126;
    private static final int EXIT_NOT_FOUND = 127;
    private static final int LOG_LINES = 10;
    private static final int MAX_LOG_LINE_LENGTH = 500;

    private final ObjectSource cluster;
    private final ObjectSource.Server server;
    private final Pod pod;
    private final Map<String, List<String>> logsByContainer = new HashMap<>();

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
                || PodFault.fromStatus(pod).isPresent();
    }

    /** Returns the last lines of each crashed container after its name, unless its cause already quotes the only one. */
    List<String> crashLogs() {
        return containerStatuses()
                .filter(each ->
                        PodFault.crashOf(each).isPresent() && logOf(each).size() > 1)
                .flatMap(each -> logOf(each).stream().map(line -> each.getName() + " | " + line))
                .toList();
    }

    /** Returns the statuses of the containers, starting with those that have failed or cannot start. */
    private Stream<ContainerStatus> containerStatuses() {
        return PodFault.containersOf(pod)
                .sorted(Comparator.comparing(
                        each -> PodFault.fromContainer(pod, each).isEmpty()));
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
        Optional<ContainerStateTerminated> crash = PodFault.crashOf(status);
        if (crash.isPresent()) {
            return Optional.of(name + " " + describeTermination(status, crash.get()));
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

    private String describeTermination(ContainerStatus status, ContainerStateTerminated last) {
        if ("OOMKilled".equals(last.getReason())) {
            return "was killed because it needs more memory than " + describeMemoryLimit(status.getName());
        }
        List<String> log = logOf(status);
        return switch (last.getExitCode()) {
                    case EXIT_NOT_EXECUTABLE, EXIT_NOT_FOUND ->
                        "exits with code %d: its command cannot be started".formatted(last.getExitCode());
                    case 0 -> "keeps exiting with code 0";
                    default -> "fails with exit code " + last.getExitCode();
                }
                + (log.size() == 1 ? ", with the message: " + log.getFirst().strip() : "");
    }

    private List<String> logOf(ContainerStatus status) {
        return logsByContainer.computeIfAbsent(
                status.getName(),
                any -> ContainerLogs.ofLastTermination(server, pod, status, LOG_LINES).stream()
                        .map(line -> ResourceDiagnosis.printable(
                                line.length() > MAX_LOG_LINE_LENGTH
                                        ? line.substring(0, MAX_LOG_LINE_LENGTH) + "..."
                                        : line))
                        .toList());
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
