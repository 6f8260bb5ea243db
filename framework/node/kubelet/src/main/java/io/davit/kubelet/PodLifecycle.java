package io.davit.kubelet;

import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.configuration.PodReferenceChecker;
import io.davit.kubelet.eviction.TerminationReason;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes a pod's next status from its last reported status and the runtime's container states.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/">Pod lifecycle</a>
 */
final class PodLifecycle {

    private static final String RESTART_ALWAYS = "Always";
    private static final String RESTART_NEVER = "Never";
    private static final String CONTAINER_CREATING_REASON = "ContainerCreating";
    private static final String POD_INITIALIZING_REASON = "PodInitializing";
    private static final Duration MAX_SANDBOX_BACKOFF = Duration.ofSeconds(122);

    private final Pod pod;
    private final PodSpec spec;
    private final Instant now;
    private final PodSyncResult podSyncResult = new PodSyncResult();
    private final ContainerLifecycle containerLifecycle;

    private final ContainerRuntime runtime;

    private PodLifecycle(
            Pod pod, PodAddresses addresses, ContainerRuntime runtime, PodReferenceChecker references, Instant now) {
        this.pod = pod;
        this.spec = pod.getSpec();
        this.now = now;
        this.runtime = runtime;
        this.containerLifecycle =
                new ContainerLifecycle(withPodIp(pod, addresses), runtime, references, now, podSyncResult);
    }

    /** Returns the pod with the address that it is about to get. */
    private static Pod withPodIp(Pod pod, PodAddresses addresses) {
        if (pod.getStatus() != null && addresses.podIp().equals(pod.getStatus().getPodIP())) {
            return pod;
        }
        PodStatus status = new PodStatusBuilder(pod.getStatus())
                .withHostIP(addresses.hostIp())
                .withPodIP(addresses.podIp())
                .build();
        // A builder would copy the whole spec.
        return new Pod(pod.getApiVersion(), pod.getKind(), pod.getMetadata(), pod.getSpec(), status);
    }

    /**
     * The result of a pod sync.
     *
     * @param nextSyncTime when to sync again even if nothing changes
     * @param finished whether the pod is deleted and all its containers have stopped
     */
    record SyncOutcome(PodStatus status, List<PodEvent> events, Optional<Instant> nextSyncTime, boolean finished) {}

    /** The addresses of the node and of the pod. */
    record PodAddresses(String hostIp, String podIp) {}

    static SyncOutcome syncPod(
            Pod pod, PodAddresses addresses, ContainerRuntime runtime, PodReferenceChecker references, Instant now) {
        PodStatus reported = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        boolean deleted = pod.getMetadata().getDeletionTimestamp() != null;
        if (isTerminal(reported.getPhase())) {
            return new SyncOutcome(reported, List.of(), Optional.empty(), deleted);
        }
        if (deleted) {
            PodLifecycle lifecycle = new PodLifecycle(pod, addresses, runtime, references, now);
            Instant deadline = Instant.parse(pod.getMetadata().getDeletionTimestamp());
            long grace = Objects.requireNonNullElse(pod.getMetadata().getDeletionGracePeriodSeconds(), 0L);
            PodStatus status = reported.getContainerStatuses().isEmpty()
                    ? reported
                    : lifecycle.terminate(reported, deadline.minusSeconds(grace), deadline);
            return lifecycle.toOutcome(status, allContainerStatuses(status).noneMatch(PodLifecycle::isRunning));
        }
        List<PodEvent> failureEvents = new ArrayList<>();
        if (reported.getPodIP() == null) {
            references
                    .checkVolumes(pod)
                    .forEach(missing -> failureEvents.add(PodEvent.warning("FailedMount", missing)));
        }
        if (failureEvents.isEmpty()) {
            switch (runtime.ensureSandbox(pod, addresses.podIp())) {
                case ContainerRuntime.SandboxReady(String address) -> {
                    PodAddresses assigned = new PodAddresses(addresses.hostIp(), address);
                    PodLifecycle lifecycle = new PodLifecycle(pod, assigned, runtime, references, now);
                    return lifecycle.toOutcome(lifecycle.runContainers(reported, assigned), false);
                }
                case ContainerRuntime.SandboxNotReady(String reason, String message) ->
                    failureEvents.add(PodEvent.warning(reason, message));
            }
        }
        PodLifecycle lifecycle = new PodLifecycle(pod, addresses, runtime, references, now);
        return lifecycle.toOutcome(lifecycle.buildStatusWithoutSandbox(reported, addresses, failureEvents), false);
    }

    private SyncOutcome toOutcome(PodStatus status, boolean finished) {
        return new SyncOutcome(status, podSyncResult.events(), podSyncResult.nextSyncTime(), finished);
    }

    /**
     * Terminates a pod on the node's initiative. It fails once its containers have exited, or were killed at the
     * deadline.
     */
    static SyncOutcome terminatePod(
            Pod pod,
            PodAddresses addresses,
            ContainerRuntime runtime,
            PodReferenceChecker references,
            Instant now,
            TerminationReason reason,
            Instant deadline) {
        PodLifecycle lifecycle = new PodLifecycle(pod, addresses, runtime, references, now);
        PodStatus reported = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        PodStatus status = lifecycle.terminate(reported, now, deadline);
        if (isTerminal(status.getPhase())) {
            status.setPhase("Failed");
            status.setReason(reason.reason());
            status.setMessage(reason.message());
            status.setConditions(
                    reason.disruptionMessage().isEmpty()
                            ? PodConditions.compute(pod, status, wasInitialized(reported), now)
                            : PodConditions.withDisruptionTarget(pod, status, reason.disruptionMessage(), now));
        }
        return lifecycle.toOutcome(status, false);
    }

    /**
     * Returns the status of a pod without a sandbox: it has no address yet, or has lost its containers with the
     * sandbox.
     */
    private PodStatus buildStatusWithoutSandbox(
            PodStatus reported, PodAddresses addresses, List<PodEvent> failureEvents) {
        failureEvents.forEach(podSyncResult::addEvent);
        podSyncResult.requeueAt(ContainerLifecycle.nextRetryTime(pod, now, MAX_SANDBOX_BACKOFF));
        if (reported.getPodIP() != null) {
            PodStatus status = new PodStatusBuilder(reported)
                    .withInitContainerStatuses(
                            refreshStatus(spec.getInitContainers(), reported.getInitContainerStatuses()))
                    .withContainerStatuses(
                            sortedByName(refreshStatus(spec.getContainers(), reported.getContainerStatuses())))
                    .build();
            status.setConditions(PodConditions.compute(pod, status, !"Pending".equals(status.getPhase()), now));
            return status;
        }
        List<ContainerStatus> initStatuses = spec.getInitContainers().stream()
                .map(container -> ContainerLifecycle.waitingStatus(container, POD_INITIALIZING_REASON))
                .toList();
        PodStatus status = new PodStatusBuilder(reported)
                .withPhase("Pending")
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .withStartTime(Objects.requireNonNullElse(reported.getStartTime(), ContainerLifecycle.formatTime(now)))
                .withHostIP(addresses.hostIp())
                .withHostIPs(new HostIP(addresses.hostIp()))
                .withInitContainerStatuses(initStatuses)
                .withContainerStatuses(sortedByName(spec.getContainers().stream()
                        .map(container -> ContainerLifecycle.waitingStatus(
                                container,
                                initStatuses.isEmpty() ? CONTAINER_CREATING_REASON : POD_INITIALIZING_REASON))
                        .toList()))
                .build();
        status.setConditions(PodConditions.compute(pod, status, initStatuses.isEmpty(), now));
        return status;
    }

    private PodStatus runContainers(PodStatus reported, PodAddresses addresses) {
        boolean started = reported.getContainerStatuses().stream()
                .anyMatch(status -> !hasNeverRun(status)
                        && (spec.getRestartPolicy().equals(RESTART_NEVER) || runtime.isInSandbox(pod, status)));
        boolean complete = areAppContainersFinished(reported.getContainerStatuses());
        List<ContainerStatus> observed = observeInitFailures(reported.getInitContainerStatuses());
        List<ContainerStatus> initStatuses =
                complete || hasFailedInitContainer(observed) ? observed : runInitContainers(observed, started);
        boolean initialized = started || complete || isInitialized(initStatuses);
        List<ContainerStatus> appStatuses = new ArrayList<>();
        for (Container container : spec.getContainers()) {
            ContainerStatus status = findStatus(reported.getContainerStatuses(), container)
                    .orElseGet(() -> ContainerLifecycle.waitingStatus(
                            container,
                            spec.getInitContainers().isEmpty() ? CONTAINER_CREATING_REASON : POD_INITIALIZING_REASON));
            appStatuses.add(
                    initialized
                            ? containerLifecycle.syncContainer(container, status, spec.getRestartPolicy())
                            : refreshStatus(container, status));
        }
        if (hasFailedInitContainer(initStatuses)
                && !hasFailedInitContainer(reported.getInitContainerStatuses())
                && initStatuses.stream().anyMatch(PodLifecycle::isRunning)) {
            // Report the failure first. If this status is lost, the next sync would restart a stopped sidecar.
            podSyncResult.requeueAt(now);
        } else if (areAppContainersFinished(appStatuses) || hasFailedInitContainer(initStatuses)) {
            Instant requestedAt = lastFinishTime(
                    areAppContainersFinished(appStatuses)
                            ? appStatuses
                            : failedInitContainers(initStatuses).toList());
            initStatuses = stopInitContainersInReverse(
                    initStatuses,
                    false,
                    requestedAt,
                    requestedAt.plusSeconds(Objects.requireNonNullElse(spec.getTerminationGracePeriodSeconds(), 0L)));
        }
        List<ContainerStatus> ephemeralContainers = new ArrayList<>();
        for (EphemeralContainer each : spec.getEphemeralContainers()) {
            Container container = PodContainers.toContainer(each);
            ephemeralContainers.add(containerLifecycle.syncContainer(
                    container,
                    findStatus(reported.getEphemeralContainerStatuses(), container)
                            .orElseGet(() -> ContainerLifecycle.waitingStatus(container, CONTAINER_CREATING_REASON)),
                    RESTART_NEVER));
        }
        String phase = computePhase(initStatuses, initialized, appStatuses);
        PodStatus status = new PodStatusBuilder(reported)
                .withPhase(phase)
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .withStartTime(Objects.requireNonNullElse(reported.getStartTime(), ContainerLifecycle.formatTime(now)))
                .withHostIP(addresses.hostIp())
                .withHostIPs(new HostIP(addresses.hostIp()))
                .withPodIP(addresses.podIp())
                .withPodIPs(new PodIP(addresses.podIp()))
                .withInitContainerStatuses(initStatuses)
                .withContainerStatuses(sortedByName(appStatuses))
                .withEphemeralContainerStatuses(ephemeralContainers)
                .build();
        status.setConditions(PodConditions.compute(pod, status, initialized, now));
        return status;
    }

    /** Updates the init containers whose failure fails the pod, before an earlier sidecar can be restarted. */
    private List<ContainerStatus> observeInitFailures(List<ContainerStatus> reported) {
        List<ContainerStatus> statuses = new ArrayList<>();
        for (Container container : spec.getInitContainers()) {
            boolean failsPod = initRestartPolicy(container).equals(RESTART_NEVER);
            findStatus(reported, container)
                    .ifPresent(status -> statuses.add(failsPod ? refreshStatus(container, status) : status));
        }
        return statuses;
    }

    /** Updates the status of a running container without starting any. */
    private ContainerStatus refreshStatus(Container container, ContainerStatus status) {
        return isRunning(status) ? containerLifecycle.syncContainer(container, status, RESTART_NEVER) : status;
    }

    private List<ContainerStatus> refreshStatus(List<Container> all, List<ContainerStatus> reported) {
        return all.stream()
                .flatMap(container ->
                        findStatus(reported, container).map(status -> refreshStatus(container, status)).stream())
                .toList();
    }

    /** Returns whether all app containers have terminated and none will restart. */
    private boolean areAppContainersFinished(List<ContainerStatus> appStatuses) {
        String policy = spec.getRestartPolicy();
        return !appStatuses.isEmpty()
                && !policy.equals(RESTART_ALWAYS)
                && appStatuses.stream()
                        .allMatch(status -> exitCode(status)
                                .filter(code -> code == 0 || policy.equals(RESTART_NEVER))
                                .isPresent());
    }

    private static Instant lastFinishTime(List<ContainerStatus> terminated) {
        return terminated.stream()
                .map(status -> Instant.parse(status.getState().getTerminated().getFinishedAt()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Runs the init containers in order. A regular one must succeed, and a sidecar must start, before the next one
     * starts.
     *
     * @param started whether app containers have run in this sandbox, in which case a restarting sidecar blocks nothing
     */
    private List<ContainerStatus> runInitContainers(List<ContainerStatus> reported, boolean started) {
        List<ContainerStatus> statuses = new ArrayList<>();
        boolean canStart = true;
        for (Container container : spec.getInitContainers()) {
            ContainerStatus status = findStatus(reported, container)
                    .orElseGet(() -> ContainerLifecycle.waitingStatus(container, POD_INITIALIZING_REASON));
            if (!started && mustRerunInitContainer(container, status)) {
                int restarts = status.getRestartCount();
                status = ContainerLifecycle.waitingStatus(container, POD_INITIALIZING_REASON);
                status.setRestartCount(restarts + 1);
            }
            status = canStart || started
                    ? containerLifecycle.syncContainer(container, status, initRestartPolicy(container))
                    : refreshStatus(container, status);
            statuses.add(
                    !isSidecar(container) && isInitContainerDone(container, status)
                            ? new ContainerStatusBuilder(status).withReady(true).build()
                            : status);
            canStart &= isInitContainerDone(container, status);
        }
        return statuses;
    }

    private boolean mustRerunInitContainer(Container initContainer, ContainerStatus status) {
        return !isSidecar(initContainer)
                && isInitContainerDone(initContainer, status)
                && !spec.getRestartPolicy().equals(RESTART_NEVER)
                && !runtime.isInSandbox(pod, status);
    }

    private String initRestartPolicy(Container initContainer) {
        return isSidecar(initContainer)
                ? RESTART_ALWAYS
                : spec.getRestartPolicy().equals(RESTART_NEVER) ? RESTART_NEVER : "OnFailure";
    }

    private boolean isInitialized(List<ContainerStatus> statuses) {
        for (int i = 0; i < statuses.size(); i++) {
            if (!isInitContainerDone(spec.getInitContainers().get(i), statuses.get(i))) {
                return false;
            }
        }
        return true;
    }

    static boolean isInitContainerDone(Container initContainer, ContainerStatus status) {
        return isSidecar(initContainer)
                ? Boolean.TRUE.equals(status.getStarted())
                : status.getState().getTerminated() != null
                        && status.getState().getTerminated().getExitCode() == 0;
    }

    private String computePhase(
            List<ContainerStatus> initStatuses, boolean initialized, List<ContainerStatus> appStatuses) {
        if (!initialized) {
            return hasFailedInitContainer(initStatuses) && initStatuses.stream().noneMatch(PodLifecycle::isRunning)
                    ? "Failed"
                    : "Pending";
        }
        if (appStatuses.stream().anyMatch(PodLifecycle::hasNeverRun)) {
            return "Pending";
        }
        boolean finished =
                appStatuses.stream().allMatch(status -> status.getState().getTerminated() != null);
        if (!finished
                || spec.getRestartPolicy().equals(RESTART_ALWAYS)
                || initStatuses.stream().anyMatch(PodLifecycle::isRunning)) {
            return "Running";
        }
        return terminalPhase(appStatuses);
    }

    private static String terminalPhase(List<ContainerStatus> appStatuses) {
        return appStatuses.stream().allMatch(status -> exitCode(status).orElse(1) == 0) ? "Succeeded" : "Failed";
    }

    /** Stops the app containers together, then the sidecars. The phase is final once none is running. */
    private PodStatus terminate(PodStatus reported, Instant requestedAt, Instant deadline) {
        List<ContainerStatus> appStatuses = sortedByName(
                stopContainers(spec.getContainers(), reported.getContainerStatuses(), requestedAt, deadline));
        boolean blocked = appStatuses.stream().anyMatch(PodLifecycle::isRunning);
        List<Container> ephemeralContainers = spec.getEphemeralContainers().stream()
                .map(PodContainers::toContainer)
                .toList();
        PodStatus status = new PodStatusBuilder(reported)
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .withContainerStatuses(appStatuses)
                .withInitContainerStatuses(stopInitContainersInReverse(
                        reported.getInitContainerStatuses(), blocked, requestedAt, deadline))
                .withEphemeralContainerStatuses(stopContainers(
                        ephemeralContainers, reported.getEphemeralContainerStatuses(), requestedAt, deadline))
                .build();
        if (allContainerStatuses(status).noneMatch(PodLifecycle::isRunning)) {
            status.setPhase(terminalPhase(appStatuses));
            if (wasInitialized(reported)) {
                status.setContainerStatuses(appStatuses.stream()
                        .map(ContainerLifecycle::terminatedWhileWaitingStatus)
                        .toList());
            }
        }
        status.setConditions(PodConditions.compute(pod, status, wasInitialized(reported), now));
        return status;
    }

    private boolean hasFailedInitContainer(List<ContainerStatus> initStatuses) {
        return failedInitContainers(initStatuses).findAny().isPresent();
    }

    private Stream<ContainerStatus> failedInitContainers(List<ContainerStatus> initStatuses) {
        return spec.getInitContainers().stream()
                .filter(container -> initRestartPolicy(container).equals(RESTART_NEVER))
                .flatMap(container -> findStatus(initStatuses, container).stream())
                .filter(status -> exitCode(status).orElse(0) != 0);
    }

    private static boolean wasInitialized(PodStatus reported) {
        return reported.getConditions().stream()
                .noneMatch(each -> each.getType().equals("Initialized") && "False".equals(each.getStatus()));
    }

    private static List<ContainerStatus> sortedByName(List<ContainerStatus> statuses) {
        return statuses.stream()
                .sorted(Comparator.comparing(ContainerStatus::getName))
                .toList();
    }

    /**
     * Stops the init containers in reverse order, one at a time. All their {@code preStop} hooks start at once.
     *
     * @param blocked whether app containers are still running
     */
    private List<ContainerStatus> stopInitContainersInReverse(
            List<ContainerStatus> reported, boolean blocked, Instant requestedAt, Instant deadline) {
        List<ContainerStatus> statuses = new ArrayList<>();
        for (Container container : spec.getInitContainers().reversed()) {
            boolean waits = blocked || statuses.stream().anyMatch(PodLifecycle::isRunning);
            findStatus(reported, container).ifPresent(status -> {
                if (waits && isRunning(status)) {
                    runtime.startPreStop(pod, container, deadline);
                }
                statuses.addFirst(waits ? status : containerLifecycle.stop(container, status, requestedAt, deadline));
            });
        }
        return statuses;
    }

    private List<ContainerStatus> stopContainers(
            List<Container> all, List<ContainerStatus> reported, Instant requestedAt, Instant deadline) {
        List<ContainerStatus> statuses = new ArrayList<>();
        for (Container container : all) {
            findStatus(reported, container)
                    .ifPresent(
                            status -> statuses.add(containerLifecycle.stop(container, status, requestedAt, deadline)));
        }
        return statuses;
    }

    static boolean isSidecar(Container initContainer) {
        return RESTART_ALWAYS.equals(initContainer.getRestartPolicy());
    }

    static boolean isTerminal(String phase) {
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    private static boolean hasNeverRun(ContainerStatus status) {
        return status.getState().getWaiting() != null
                && (status.getLastState() == null || status.getLastState().getTerminated() == null);
    }

    private static boolean isRunning(ContainerStatus status) {
        return status.getState().getRunning() != null;
    }

    private static Optional<Integer> exitCode(ContainerStatus status) {
        return Optional.ofNullable(status.getState().getTerminated()).map(ContainerStateTerminated::getExitCode);
    }

    private static Stream<ContainerStatus> allContainerStatuses(PodStatus status) {
        return Stream.of(
                        status.getInitContainerStatuses(),
                        status.getContainerStatuses(),
                        status.getEphemeralContainerStatuses())
                .flatMap(List::stream);
    }

    private static Optional<ContainerStatus> findStatus(List<ContainerStatus> statuses, Container container) {
        return statuses.stream()
                .filter(status -> status.getName().equals(container.getName()))
                .findFirst();
    }
}
