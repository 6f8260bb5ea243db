package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.api.CriException;
import io.davit.cri.linux.Mounts;
import io.davit.cri.volumes.NodeDirectory;
import io.davit.cri.volumes.VolumeSourceCache;
import io.davit.kubelet.ContainerRuntime;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodAccess;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.eviction.TerminationReason;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs containers on a CRI runtime. Calls for the same pod name never overlap. Closing it does not stop containers. */
public final class CriRuntime implements ContainerRuntime, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CriRuntime.class);
    private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofSeconds(10);
    private static final long ORPHAN_GRACE_SECONDS = 2;

    private final NodeContext nodeContext;
    private final CriClient cri;
    private final String version;
    private final ImageGarbageCollector pulledImages;
    private final CriPodAccess podAccess;
    private final PodLifecycleEventGenerator lifecycleEventGenerator;
    private final Map<PodIdentity, RunningPod> runningPods = new ConcurrentHashMap<>();

    /** The pods that may have containers or files on the node. */
    private final Set<PodIdentity> trackedPods = ConcurrentHashMap.newKeySet();

    private final Set<PodIdentity> cleanedUpPods = ConcurrentHashMap.newKeySet();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    public CriRuntime(NodeContext nodeContext) {
        this.nodeContext = nodeContext;
        this.cri = nodeContext.cri();
        this.version = cri.version();
        this.pulledImages =
                new ImageGarbageCollector(nodeContext.settings().directory().resolve("pulled"), cri);
        this.podAccess = new CriPodAccess(cri, nodeContext.cluster()::now);
        this.lifecycleEventGenerator = new PodLifecycleEventGenerator(
                cri, this::trackAndEnqueue, () -> trackedPods.forEach(this::trackAndEnqueue));
        trackedPods.addAll(nodeContext.directory().listPodOwners());
    }

    /** Starts watching the runtime. Call it once the pod cache has synced. */
    public void startWatching() {
        trackedPods.forEach(this::trackAndEnqueue);
        var _ = executor.submit(() -> {
            lifecycleEventGenerator.run();
            return null;
        });
        runPeriodically("update volumes", () -> {
            VolumeSourceCache sources =
                    new VolumeSourceCache(nodeContext.cluster().api());
            runningPods.values().forEach(pod -> pod.refreshVolumes(sources));
        });
        runPeriodically("rotate logs", this::rotateLogs);
        runPeriodically(
                "remove unused images",
                () -> pulledImages.garbageCollect(nodeContext.cluster().now()));
    }

    /** Strips the runtime's prefix from a container ID. */
    static String stripRuntimePrefix(String id) {
        return id.substring(id.lastIndexOf('/') + 1);
    }

    @Override
    public PodAccess podAccess(ClusterView cluster) {
        return podAccess;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public boolean recordsEvents() {
        return true;
    }

    @Override
    public SandboxState ensureSandbox(Pod pod, String proposedIp) {
        return getOrCreateRunningPod(pod).ensureSandbox(pod);
    }

    @Override
    public boolean isInSandbox(Pod pod, ContainerStatus reported) {
        return reported.getContainerID() != null
                && getOrCreateRunningPod(pod).isInSandbox(stripRuntimePrefix(reported.getContainerID()));
    }

    @Override
    public StartResult start(Pod pod, Container container, int attempt, Instant now) {
        StartResult start = getOrCreateRunningPod(pod).start(pod, container, attempt, now);
        if (start instanceof Started
                && (!"Always".equals(pod.getSpec().getRestartPolicy())
                        || pod.getSpec().getInitContainers().contains(container))) {
            lifecycleEventGenerator.requestRelist();
        }
        return start;
    }

    @Override
    public RuntimeState inspect(Pod pod, Container container, ContainerStatus reported, Instant now) {
        return getOrCreateRunningPod(pod).inspect(pod, container, reported, now);
    }

    @Override
    public Exited stop(Pod pod, Container container, Instant requestedAt, Instant deadline) {
        return getOrCreateRunningPod(pod).stop(pod, container, resolveContainerId(pod, container), deadline);
    }

    @Override
    public void startPreStop(Pod pod, Container container, Instant deadline) {
        getOrCreateRunningPod(pod)
                .getOrCreateRunningContainer(pod, container, resolveContainerId(pod, container))
                .startPreStop("Stopping container " + container.getName(), deadline);
    }

    /** Stops a container gracefully, so that its restart policy starts it again. */
    void restart(Pod pod, Container container, String message) {
        getOrCreateRunningPod(pod)
                .getOrCreateRunningContainer(pod, container, resolveContainerId(pod, container))
                .restart(message, null);
    }

    /** Removes all unused images that the agent pulled. */
    public void reclaimImages() throws IOException {
        pulledImages.freeSpace(Long.MAX_VALUE, nodeContext.cluster().now());
    }

    private String resolveContainerId(Pod pod, Container container) {
        return PodContainers.findStatus(pod, container.getName())
                .filter(status -> status.getState().getRunning() != null)
                .map(status -> stripRuntimePrefix(status.getContainerID()))
                .orElseGet(() -> latestContainerId(pod, container));
    }

    /** Returns the ID of a container whose start has not been reported yet. */
    private String latestContainerId(Pod pod, Container container) {
        return cri.listContainers(pod.getMetadata().getUid()).stream()
                .filter(each -> each.name().equals(container.getName()))
                .map(CriClient.ContainerSummary::id)
                .reduce("missing", (previous, later) -> later);
    }

    /**
     * Records the Events of started containers. They are deferred until now so that they do not delay the start and its
     * status update.
     */
    public void recordStartEvents(Pod pod) {
        Optional.ofNullable(runningPods.get(PodIdentity.of(pod))).ifPresent(each -> each.recordStartEvents(pod));
    }

    /**
     * Kills the remaining containers of a terminated pod and releases its address and volumes. Its logs and writable
     * layers are kept, unless it was evicted.
     */
    public void cleanUpTerminatedPod(Pod pod) throws IOException {
        PodIdentity owner = PodIdentity.of(pod);
        trackedPods.add(owner);
        if (!cleanedUpPods.contains(owner)) {
            releaseRunningPod(owner);
            cri.listSandboxes(owner.uid()).forEach(sandbox -> cri.stopSandbox(sandbox.id()));
            Mounts.unmountAndDelete(nodeContext.directory().podDirectory(owner).resolve("subpaths"));
            Mounts.unmountAndDelete(nodeContext.directory().podDirectory(owner).resolve("volumes"));
            if (TerminationReason.isEviction(pod.getStatus().getReason())) {
                removePod(cri, nodeContext.directory(), owner);
            }
            cleanedUpPods.add(owner);
        }
    }

    /**
     * Removes everything that earlier pods with this name left behind.
     *
     * @param currentUid the UID of the current pod with this name; empty if there is none
     */
    public void removeStalePodsWithName(Key name, String currentUid) throws IOException {
        for (PodIdentity owner : List.copyOf(trackedPods)) {
            if (owner.pod().equals(name) && !owner.uid().equals(currentUid)) {
                releaseRunningPod(owner);
                removePod(cri, nodeContext.directory(), owner);
                trackedPods.remove(owner);
                cleanedUpPods.remove(owner);
            }
        }
    }

    /** Removes a pod's containers, sandboxes, mounts and files. */
    public static void removePod(CriClient cri, NodeDirectory directory, PodIdentity owner) throws IOException {
        cri.listContainers(owner.uid()).stream()
                .filter(each -> each.phase() == CriClient.Phase.RUNNING)
                .forEach(each -> cri.stopContainer(each.id(), ORPHAN_GRACE_SECONDS));
        for (CriClient.SandboxSummary sandbox : cri.listSandboxes(owner.uid())) {
            cri.stopSandbox(sandbox.id());
            cri.removeSandbox(sandbox.id());
        }
        cri.listContainers(owner.uid()).forEach(each -> cri.removeContainer(each.id()));
        PodLogs.removeAll(owner);
        Mounts.unmountAndDelete(directory.podDirectory(owner));
    }

    private void releaseRunningPod(PodIdentity owner) {
        Optional.ofNullable(runningPods.remove(owner)).ifPresent(RunningPod::close);
        nodeContext.network().releasePodIp(owner.uid());
    }

    private RunningPod getOrCreateRunningPod(Pod pod) {
        PodIdentity owner = PodIdentity.of(pod);
        boolean isNew = trackedPods.add(owner);
        return runningPods.computeIfAbsent(
                owner,
                key -> new RunningPod(
                        nodeContext, pulledImages, version.substring(0, version.lastIndexOf('/') + 1), isNew));
    }

    private void trackAndEnqueue(PodIdentity owner) {
        trackedPods.add(owner);
        nodeContext.cluster().enqueue(owner.pod());
    }

    private void rotateLogs() throws IOException {
        for (CriClient.ContainerSummary container : cri.listContainers("")) {
            if (container.phase() == CriClient.Phase.RUNNING) {
                Path log = PodLogs.locate(
                        nodeContext.directory(), container.owner(), container.name(), container.attempt());
                new CriLogFile(log).rotate(() -> cri.reopenLog(container.id()));
            }
        }
    }

    private interface HousekeepingTask {
        void run() throws IOException;
    }

    private void runPeriodically(String description, HousekeepingTask task) {
        var _ = executor.submit(() -> {
            while (true) {
                Thread.sleep(HOUSEKEEPING_INTERVAL);
                try {
                    task.run();
                } catch (CriException e) {
                    LOG.debug("Could not {}: {}", description, e.getMessage());
                } catch (IOException | RuntimeException e) {
                    LOG.warn("Could not {}: {}", description, e.toString());
                }
            }
        });
    }

    @Override
    public void close() {
        executor.shutdownNow();
        runningPods.values().forEach(RunningPod::close);
    }
}
