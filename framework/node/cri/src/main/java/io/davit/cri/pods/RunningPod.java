package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriClient.ContainerDetails;
import io.davit.cri.api.CriClient.ContainerSummary;
import io.davit.cri.api.CriClient.Phase;
import io.davit.cri.api.CriClient.SandboxSummary;
import io.davit.cri.api.CriException;
import io.davit.cri.linux.NodeException;
import io.davit.cri.volumes.PodVolumes;
import io.davit.cri.volumes.VolumeSourceCache;
import io.davit.kubelet.ContainerRuntime.Exited;
import io.davit.kubelet.ContainerRuntime.RuntimeState;
import io.davit.kubelet.ContainerRuntime.SandboxNotReady;
import io.davit.kubelet.ContainerRuntime.SandboxReady;
import io.davit.kubelet.ContainerRuntime.SandboxState;
import io.davit.kubelet.ContainerRuntime.StartFailed;
import io.davit.kubelet.ContainerRuntime.StartResult;
import io.davit.kubelet.ContainerRuntime.Started;
import io.davit.network.state.IpAddresses;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.node.v1.RuntimeClass;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pod on the runtime. Each step first reads the runtime's state, so it can be repeated after a crash of either side
 * and nothing needs to be persisted.
 */
final class RunningPod implements AutoCloseable {

    /** Keeps the current container instance, and the previous one for {@code kubectl logs --previous}. */
    private static final int MAX_RETAINED_CONTAINERS = 2;

    private static final int MAX_MESSAGE_LENGTH = 4096;
    private static final int MAX_POD_MESSAGE_BYTES = 12 * 1024;
    private static final int SIGKILL_EXIT_CODE = 137;

    private final NodeContext nodeContext;
    private final CriClient cri;
    private final String containerIdPrefix;
    private final PodVolumes volumes;
    private final ImagePuller imagePuller;
    private final Map<String, RunningContainer> runningContainers = new ConcurrentHashMap<>();

    /** The last seen state of the pod, once its volumes are set up. */
    private volatile @Nullable Pod podWithMountedVolumes;

    private @Nullable SandboxSummary currentSandbox;
    private List<SandboxSummary> sandboxes = List.of();
    private List<ContainerSummary> containers = List.of();

    /** The reasons and messages of Events that are not recorded yet. */
    private final Queue<Map.Entry<String, String>> pendingStartEvents = new ArrayDeque<>();

    /** The status of just-started containers by ID, which saves a runtime call in the sync that follows immediately. */
    private final Map<String, ContainerDetails> justStartedContainers = new HashMap<>();

    private boolean isNewPod;

    /**
     * @param containerIdPrefix the prefix of container IDs in a status, such as {@code containerd://}
     * @param isNewPod whether the pod is known to have no state on the node
     */
    RunningPod(NodeContext nodeContext, ImageGarbageCollector pulled, String containerIdPrefix, boolean isNewPod) {
        this.isNewPod = isNewPod;
        this.nodeContext = nodeContext;
        this.cri = nodeContext.cri();
        this.containerIdPrefix = containerIdPrefix;
        this.volumes = new PodVolumes(
                nodeContext.cluster().api(),
                nodeContext.directory(),
                nodeContext.allocatable(),
                nodeContext.pvcMounts(),
                nodeContext.cluster().events());
        this.imagePuller = new ImagePuller(nodeContext, pulled);
    }

    /**
     * Sets up the volumes, then the sandbox. The token takes two requests, so it is fetched while the sandbox starts;
     * no container runs without it.
     */
    SandboxState ensureSandbox(Pod pod) {
        if (podWithMountedVolumes != null) {
            podWithMountedVolumes = pod;
            return ensureReadySandbox(pod);
        }
        Optional<String> refusal = UnsupportedFeatures.findRefusal(pod, cri::supportsSupplementalGroupsPolicy);
        if (refusal.isPresent()) {
            return new SandboxNotReady(UnsupportedFeatures.REASON, refusal.get());
        }
        Instant now = nodeContext.cluster().now();
        Optional<SandboxState> failed = tryMount(() -> volumes.setUpDeclaredVolumes(pod, now));
        if (failed.isPresent()) {
            return failed.get();
        }
        CompletableFuture<Optional<SandboxState>> rest = CompletableFuture.supplyAsync(
                () -> tryMount(() -> volumes.setUp(pod, now)),
                Thread.ofVirtual().name("mount")::start);
        SandboxState ready;
        try {
            ready = ensureReadySandbox(pod);
        } finally {
            failed = rest.join();
        }
        podWithMountedVolumes = failed.isEmpty() ? pod : null;
        return failed.orElse(ready);
    }

    private static Optional<SandboxState> tryMount(Runnable mount) {
        try {
            mount.run();
            return Optional.empty();
        } catch (NodeException e) {
            return Optional.of(new SandboxNotReady("FailedMount", String.valueOf(e.getMessage())));
        }
    }

    private SandboxState ensureReadySandbox(Pod pod) {
        String uid = pod.getMetadata().getUid();
        sandboxes = isNewPod && pod.getStatus().getPodIP() == null ? List.of() : cri.listSandboxes(uid);
        isNewPod = false;
        containers = sandboxes.isEmpty() ? List.of() : cri.listContainers(uid);
        Optional<String> existing = sandboxes.isEmpty() || !sandboxes.getLast().ready()
                ? Optional.empty()
                : findPodIp(pod, sandboxes.getLast());
        if (existing.isPresent()) {
            return activateSandbox(pod, sandboxes.getLast(), existing.get());
        }
        Optional<String> problem = nodeContext.network().notReadyReason();
        if (problem.isPresent()) {
            return new SandboxNotReady("NetworkNotReady", "network is not ready: " + problem.get());
        }
        try {
            SandboxSummary created = createSandbox(pod);
            return activateSandbox(
                    pod, created, findPodIp(pod, created).orElseThrow(() -> new NodeException("it has no address")));
        } catch (CriException | NodeException e) {
            return new SandboxNotReady("FailedCreatePodSandBox", "Failed to create pod sandbox: " + e.getMessage());
        }
    }

    private SandboxState activateSandbox(Pod pod, SandboxSummary current, String address) {
        currentSandbox = current;
        nodeContext.network().awaitPodNetwork(pod, address);
        return new SandboxReady(address);
    }

    private Optional<String> findPodIp(Pod pod, SandboxSummary podSandbox) {
        return Optional.of(
                        IpAddresses.isHostNetwork(pod)
                                ? nodeContext.settings().address()
                                : cri.sandboxIp(podSandbox.id()))
                .filter(text -> !text.isEmpty());
    }

    private SandboxSummary createSandbox(Pod pod) {
        if (!sandboxes.isEmpty()) {
            nodeContext
                    .podEvents(pod)
                    .normal("SandboxChanged", "Pod sandbox changed, it will be killed and re-created.");
            sandboxes.forEach(old -> cri.stopSandbox(old.id()));
        }
        int attempt = sandboxes.isEmpty() ? 0 : sandboxes.getLast().attempt() + 1;
        String id = cri.runSandbox(
                new CriConfigFactory(pod, nodeContext).buildSandboxConfig(attempt), resolveRuntimeHandler(pod));
        return new SandboxSummary(id, CriClient.PodIdentity.of(pod), attempt, true, Map.of());
    }

    private String resolveRuntimeHandler(Pod pod) {
        String name = pod.getSpec().getRuntimeClassName();
        return name == null
                ? ""
                : nodeContext
                        .cluster()
                        .api()
                        .get(RuntimeClass.class, null, name)
                        .orElseThrow(() -> new NodeException("RuntimeClass \"" + name + "\" not found"))
                        .getHandler();
    }

    boolean isInSandbox(String id) {
        return containers.stream().anyMatch(each -> each.id().equals(id) && isInSandbox(each));
    }

    private boolean isInSandbox(ContainerSummary container) {
        return currentSandbox != null && container.sandboxId().equals(currentSandbox.id());
    }

    StartResult start(Pod pod, Container container, int attempt, Instant now) {
        ContainerSummary unreported = findInstances(container).stream()
                .filter(each -> each.attempt() >= attempt)
                .findFirst()
                .orElse(null);
        ContainerDetails details =
                unreported == null ? null : cri.containerStatus(unreported.id()).orElse(null);
        if (unreported != null && details != null) {
            if (details.phase() == Phase.CREATED && isInSandbox(unreported)) {
                return startCreatedContainer(pod, container, unreported.id());
            }
            if (!wasStartInterrupted(details)) {
                return markStarted(unreported.id(), details);
            }
            cri.removeContainer(unreported.id());
        }
        Optional<String> refusal = UnsupportedFeatures.findRefusal(pod, container);
        if (refusal.isPresent()) {
            return new StartFailed("CreateContainerConfigError", refusal.get());
        }
        return imagePuller.ensureImage(
                pod, container, now, pendingStartEvents::add, image -> createContainer(pod, container, attempt, image));
    }

    void recordStartEvents(Pod pod) {
        justStartedContainers.clear();
        for (var event = pendingStartEvents.poll(); event != null; event = pendingStartEvents.poll()) {
            nodeContext.podEvents(pod).normal(event.getKey(), event.getValue());
        }
    }

    /**
     * Returns whether the container never ran because the agent, the runtime or its sandbox stopped during its start.
     */
    private static boolean wasStartInterrupted(ContainerDetails details) {
        return details.startedAt().equals(Instant.EPOCH)
                && details.phase() != Phase.RUNNING
                && (!details.reason().equals("StartError") || details.message().contains("context canceled"));
    }

    private StartResult createContainer(Pod pod, Container container, int attempt, CriClient.Image image) {
        SandboxSummary current =
                Objects.requireNonNull(currentSandbox, "the sandbox must be created before its containers");
        CriConfigFactory configs = new CriConfigFactory(pod, nodeContext);
        String id;
        try {
            id = cri.createContainer(
                    current.id(),
                    configs.buildContainerConfig(container, attempt, image, volumes),
                    configs.buildSandboxConfig(current.attempt()));
        } catch (NodeException e) {
            return new StartFailed("CreateContainerConfigError", String.valueOf(e.getMessage()));
        } catch (CriException e) {
            if (e.isUnavailable()) {
                throw e;
            }
            return new StartFailed("CreateContainerError", String.valueOf(e.getMessage()));
        }
        PodLogs.createContainerLogLink(CriClient.PodIdentity.of(pod), container.getName(), id, attempt);
        pendingStartEvents.add(Map.entry("Created", "Container created"));
        StartResult start = startCreatedContainer(pod, container, id);
        removeOldInstances(pod, container);
        return start;
    }

    private StartResult startCreatedContainer(Pod pod, Container container, String id) {
        try {
            cri.startContainer(id);
            pendingStartEvents.add(Map.entry("Started", "Container started"));
            if (container.getLifecycle() != null) {
                recordStartEvents(pod); // a hook may take minutes
            }
            getOrCreateRunningContainer(pod, container, id).runPostStart();
        } catch (CriException e) {
            if (e.isUnavailable()) {
                throw e;
            }
            if (cri.containerStatus(id)
                    .filter(details -> details.phase() == Phase.CREATED)
                    .isPresent()) {
                return new StartFailed("RunContainerError", String.valueOf(e.getMessage()));
            }
            recordStartEvents(pod);
            nodeContext
                    .podEvents(pod)
                    .warning("Failed", "Error: " + e.getMessage()); // it has terminated with StartError
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return markStarted(
                id, cri.containerStatus(id).orElseThrow(() -> new NodeException("container " + id + " has vanished")));
    }

    private Started markStarted(String id, ContainerDetails details) {
        justStartedContainers.put(id, details);
        return new Started(
                containerIdPrefix + id,
                details.imageId(),
                details.startedAt().equals(Instant.EPOCH) ? details.createdAt() : details.startedAt());
    }

    /** Removes old container instances after a new one was created. */
    private void removeOldInstances(Pod pod, Container container) {
        List<ContainerSummary> before = findInstances(container);
        for (ContainerSummary old : before.subList(0, Math.max(0, before.size() - (MAX_RETAINED_CONTAINERS - 1)))) {
            Optional<ContainerDetails> details = cri.containerStatus(old.id());
            cri.removeContainer(old.id());
            details.ifPresent(containerDetails -> PodLogs.remove(containerDetails.logPath()));
            var _ = CriConfigFactory.terminationLogPath(
                            nodeContext.directory().podDirectory(pod), old.name(), old.attempt())
                    .toFile()
                    .delete();
        }
        sandboxes.stream()
                .filter(old -> !old.equals(currentSandbox)
                        && containers.stream()
                                .noneMatch(each -> each.sandboxId().equals(old.id())))
                .forEach(old -> cri.removeSandbox(old.id()));
    }

    private List<ContainerSummary> findInstances(Container container) {
        return containers.stream()
                .filter(each -> each.name().equals(container.getName()))
                .toList();
    }

    RuntimeState inspect(Pod pod, Container container, ContainerStatus reported, Instant now) {
        String id = CriRuntime.stripRuntimePrefix(reported.getContainerID());
        ContainerDetails details = Optional.ofNullable(justStartedContainers.remove(id))
                .or(() -> cri.containerStatus(id))
                .orElse(null);
        if (details == null || details.phase() == Phase.EXITED) {
            return terminatedState(pod, container, id, details, now);
        }
        RunningContainer run = getOrCreateRunningContainer(pod, container, id);
        if (details.phase() == Phase.UNKNOWN) {
            run.restart("Container is in 'unknown' state, try killing it before restart", 0L);
        } else if (!container.getImage().equals(details.annotations().get(CriConfigFactory.IMAGE_ANNOTATION))) {
            run.restart("Container %s definition changed, will be restarted".formatted(container.getName()), null);
        }
        return run.currentState(reported);
    }

    /** Stops the container. While it is still running, the result has a time in the future. */
    Exited stop(Pod pod, Container container, String id, Instant deadline) {
        Instant now = nodeContext.cluster().now();
        ContainerDetails details = cri.containerStatus(id).orElse(null);
        if (details == null || details.phase() == Phase.EXITED) {
            return terminatedState(
                    pod, container, id, details, deadline.isBefore(now) ? deadline : now.minusSeconds(1));
        }
        getOrCreateRunningContainer(pod, container, id).stop("Stopping container " + container.getName(), deadline);
        return Exited.of(SIGKILL_EXIT_CODE, now.plusSeconds(10));
    }

    private Exited terminatedState(
            Pod pod, Container container, String id, @Nullable ContainerDetails details, Instant observedAt) {
        Optional.ofNullable(runningContainers.remove(id)).ifPresent(RunningContainer::close);
        if (details == null) {
            return new Exited(
                    SIGKILL_EXIT_CODE,
                    "ContainerStatusUnknown",
                    observedAt,
                    Optional.of("The container could not be located when the pod was terminated"));
        }
        String message = Stream.of(details.message(), readTerminationMessage(pod, container, details))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(": "));
        PodSpec spec = pod.getSpec();
        int share = MAX_POD_MESSAGE_BYTES
                / (spec.getContainers().size()
                        + spec.getInitContainers().size()
                        + spec.getEphemeralContainers().size());
        String reason = details.reason().isEmpty()
                ? Exited.of(details.exitCode(), observedAt).reason()
                : details.reason();
        return new Exited(
                details.exitCode(),
                reason,
                details.finishedAt(),
                Optional.of(message.substring(0, Math.min(message.length(), share)))
                        .filter(text -> !text.isEmpty()));
    }

    private String readTerminationMessage(Pod pod, Container container, ContainerDetails details) {
        Path file = CriConfigFactory.terminationLogPath(
                nodeContext.directory().podDirectory(pod), container.getName(), details.attempt());
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - MAX_MESSAGE_LENGTH));
            String written = new String(in.readNBytes(MAX_MESSAGE_LENGTH), UTF_8);
            boolean fromLog = written.isEmpty()
                    && details.exitCode() != 0
                    && "FallbackToLogsOnError".equals(container.getTerminationMessagePolicy());
            return fromLog ? new CriLogFile(details.logPath()).readTail() : written;
        } catch (IOException e) {
            return "";
        }
    }

    RunningContainer getOrCreateRunningContainer(Pod pod, Container container, String id) {
        return runningContainers.computeIfAbsent(id, key -> new RunningContainer(nodeContext, pod, container, id));
    }

    /** Refreshes the pod's volumes. Thread-safe. */
    void refreshVolumes(VolumeSourceCache sources) {
        Pod pod = podWithMountedVolumes;
        if (pod != null) {
            volumes.refresh(pod, sources, nodeContext.cluster().now())
                    .forEach(failure -> nodeContext.podEvents(pod).warning("FailedMount", failure));
        }
    }

    /** Stops the background tasks. The containers keep running. */
    @Override
    public void close() {
        volumes.close();
        imagePuller.cancelPulls();
        runningContainers.values().forEach(RunningContainer::close);
    }
}
