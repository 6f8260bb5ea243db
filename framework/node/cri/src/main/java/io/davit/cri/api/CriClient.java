package io.davit.cri.api;

import com.google.protobuf.Message;
import io.davit.cri.api.CriProto.AttachRequest;
import io.davit.cri.api.CriProto.AuthConfig;
import io.davit.cri.api.CriProto.ContainerConfig;
import io.davit.cri.api.CriProto.ContainerStatusResponse;
import io.davit.cri.api.CriProto.CreateContainerRequest;
import io.davit.cri.api.CriProto.Empty;
import io.davit.cri.api.CriProto.ExecRequest;
import io.davit.cri.api.CriProto.ExecSyncRequest;
import io.davit.cri.api.CriProto.ExecSyncResponse;
import io.davit.cri.api.CriProto.Id;
import io.davit.cri.api.CriProto.ImageFsInfoResponse;
import io.davit.cri.api.CriProto.ImageRequest;
import io.davit.cri.api.CriProto.ImageSpec;
import io.davit.cri.api.CriProto.ImageStatusResponse;
import io.davit.cri.api.CriProto.LinuxContainerResources;
import io.davit.cri.api.CriProto.ListContainerStatsRequest;
import io.davit.cri.api.CriProto.ListContainerStatsResponse;
import io.davit.cri.api.CriProto.ListContainersRequest;
import io.davit.cri.api.CriProto.ListContainersResponse;
import io.davit.cri.api.CriProto.ListImagesResponse;
import io.davit.cri.api.CriProto.ListPodSandboxRequest;
import io.davit.cri.api.CriProto.ListPodSandboxResponse;
import io.davit.cri.api.CriProto.PodSandboxConfig;
import io.davit.cri.api.CriProto.PodSandboxStatusResponse;
import io.davit.cri.api.CriProto.RunPodSandboxRequest;
import io.davit.cri.api.CriProto.StatusRequest;
import io.davit.cri.api.CriProto.StatusResponse;
import io.davit.cri.api.CriProto.StopContainerRequest;
import io.davit.cri.api.CriProto.StreamingResponse;
import io.davit.cri.api.CriProto.UpdateContainerResourcesRequest;
import io.davit.cri.api.CriProto.VersionResponse;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client for a CRI runtime. It lists only the sandboxes and containers that carry the agent's label.
 *
 * @see <a href="https://github.com/kubernetes/cri-api/blob/master/pkg/apis/runtime/v1/api.proto">The protocol</a>
 */
public final class CriClient implements AutoCloseable {

    private static final String RUNTIME_SERVICE_PREFIX = "runtime.v1.RuntimeService/";
    private static final Empty EMPTY_RESPONSE = Empty.getDefaultInstance();
    private static final int SANDBOX_READY_STATE = 0;
    private static final String MANAGED_LABEL = "davit.io/managed";
    private static final String POD_UID_LABEL = "io.kubernetes.pod.uid";
    private static final String POD_NAME_LABEL = "io.kubernetes.pod.name";
    private static final String POD_NAMESPACE_LABEL = "io.kubernetes.pod.namespace";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PULL_TIMEOUT = Duration.ofHours(1);

    private final GrpcConnection grpc;

    /** Creates a client that connects on the first call. */
    public CriClient(Path socket) {
        this.grpc = new GrpcConnection(UnixDomainSocketAddress.of(socket));
    }

    /** The states of a container, in the protocol's order. */
    public enum Phase {
        CREATED,
        RUNNING,
        EXITED,
        UNKNOWN
    }

    /** The pod that a sandbox or a container belongs to. */
    public record PodIdentity(Key pod, String uid) {

        public static PodIdentity of(Pod pod) {
            return new PodIdentity(Key.of(pod), pod.getMetadata().getUid());
        }

        private static PodIdentity of(Map<String, String> labels) {
            return new PodIdentity(
                    new Key(labels.get(POD_NAMESPACE_LABEL), labels.getOrDefault(POD_NAME_LABEL, "")),
                    labels.getOrDefault(POD_UID_LABEL, ""));
        }

        /** Returns the name of the pod's directories, as the kubelet names them in {@code /var/log/pods}. */
        public String directoryName() {
            return pod.namespace() + "_" + pod.name() + "_" + uid;
        }

        /** Returns the labels by which the agent and {@code crictl} find the pod. */
        public Map<String, String> labels() {
            return Map.of(
                    MANAGED_LABEL,
                    "true",
                    POD_UID_LABEL,
                    uid,
                    POD_NAME_LABEL,
                    pod.name(),
                    POD_NAMESPACE_LABEL,
                    String.valueOf(pod.namespace()));
        }
    }

    public record SandboxSummary(
            String id, PodIdentity owner, int attempt, boolean ready, Map<String, String> labels) {}

    public record ContainerSummary(
            String id, PodIdentity owner, String sandboxId, String name, int attempt, Phase phase, String imageId) {}

    /**
     * @param startedAt the epoch if the container never started
     */
    public record ContainerDetails(
            Phase phase,
            Instant createdAt,
            Instant startedAt,
            Instant finishedAt,
            int exitCode,
            String reason,
            String message,
            String imageId,
            int attempt,
            Map<String, String> annotations,
            Path logPath) {}

    /**
     * @param uid the image's numeric user, if any; otherwise {@code userName} may specify one
     */
    public record Image(String id, List<String> names, long sizeBytes, Optional<Long> uid, String userName) {}

    public record ContainerStats(String id, Instant timestamp, long cpuNanos, long workingSetBytes) {}

    public record ExecResult(int exitCode, String output) {}

    /** Returns the runtime version, such as {@code containerd://2.1.0}. */
    public String version() {
        var version = callRuntime("Version", Empty.newBuilder(), VersionResponse.getDefaultInstance());
        return version.getRuntimeName() + "://" + version.getRuntimeVersion();
    }

    /** Returns why the runtime or its network is not ready; empty if both are. */
    public Optional<String> notReadyReason() {
        return fetchRuntimeStatus(false).getStatus().getConditionsList().stream()
                .filter(condition -> !condition.getStatus()
                        && Set.of("RuntimeReady", "NetworkReady").contains(condition.getType()))
                .map(condition -> "container runtime not ready: %s=false reason:%s message:%s"
                        .formatted(condition.getType(), condition.getReason(), condition.getMessage()))
                .findFirst();
    }

    /** Returns containerd's configuration as JSON. Other runtimes report less or nothing. */
    public String runtimeConfigJson() {
        return fetchRuntimeStatus(true).getInfoOrDefault("config", "{}");
    }

    /** Returns whether the runtime applies {@code supplementalGroupsPolicy}. One that does not ignores it silently. */
    public boolean supportsSupplementalGroupsPolicy() {
        return fetchRuntimeStatus(false).getFeatures().getSupplementalGroupsPolicy();
    }

    private StatusResponse fetchRuntimeStatus(boolean verbose) {
        return callRuntime(
                "Status", StatusRequest.newBuilder().setVerbose(verbose), StatusResponse.getDefaultInstance());
    }

    public String runSandbox(PodSandboxConfig config, String handler) {
        var request = RunPodSandboxRequest.newBuilder().setConfig(config).setRuntimeHandler(handler);
        return callRuntime("RunPodSandbox", request, Id.getDefaultInstance()).getId();
    }

    /** Returns a sandbox's IP address; empty if it uses the host network or is stopped. */
    public String sandboxIp(String sandbox) {
        var response =
                callRuntime("PodSandboxStatus", idRequest(sandbox), PodSandboxStatusResponse.getDefaultInstance());
        return response.getStatus().getNetwork().getIp();
    }

    /** Stops a sandbox: kills its containers and releases its IP address. */
    public void stopSandbox(String id) {
        callIgnoringNotFound("StopPodSandbox", idRequest(id), EMPTY_RESPONSE, TIMEOUT);
    }

    /** Removes a sandbox and its containers. */
    public void removeSandbox(String id) {
        callIgnoringNotFound("RemovePodSandbox", idRequest(id), EMPTY_RESPONSE, TIMEOUT);
    }

    /**
     * @param uid a pod's UID; empty for all pods
     */
    public List<SandboxSummary> listSandboxes(String uid) {
        var request = ListPodSandboxRequest.newBuilder();
        request.getFilterBuilder().putAllLabelSelector(labelSelector(uid));
        return callRuntime("ListPodSandbox", request, ListPodSandboxResponse.getDefaultInstance())
                .getItemsList()
                .stream()
                .map(item -> new SandboxSummary(
                        item.getId(),
                        PodIdentity.of(item.getLabelsMap()),
                        item.getMetadata().getAttempt(),
                        item.getState() == SANDBOX_READY_STATE,
                        item.getLabelsMap()))
                .sorted(Comparator.comparingInt(SandboxSummary::attempt))
                .toList();
    }

    /**
     * @param uid a pod's UID; empty for all pods
     */
    public List<ContainerSummary> listContainers(String uid) {
        var request = ListContainersRequest.newBuilder();
        request.getFilterBuilder().putAllLabelSelector(labelSelector(uid));
        return callRuntime("ListContainers", request, ListContainersResponse.getDefaultInstance())
                .getContainersList()
                .stream()
                .map(item -> new ContainerSummary(
                        item.getId(),
                        PodIdentity.of(item.getLabelsMap()),
                        item.getPodSandboxId(),
                        item.getMetadata().getName(),
                        item.getMetadata().getAttempt(),
                        toPhase(item.getState()),
                        item.getImageRef()))
                .sorted(Comparator.comparingInt(ContainerSummary::attempt))
                .toList();
    }

    public String createContainer(String sandbox, ContainerConfig config, PodSandboxConfig sandboxConfig) {
        var request = CreateContainerRequest.newBuilder()
                .setPodSandboxId(sandbox)
                .setConfig(config)
                .setSandboxConfig(sandboxConfig);
        return callRuntime("CreateContainer", request, Id.getDefaultInstance()).getId();
    }

    public void startContainer(String id) {
        callRuntime("StartContainer", idRequest(id), EMPTY_RESPONSE);
    }

    /** Sends the stop signal, then SIGKILL after the grace period, and returns once the container has exited. */
    public void stopContainer(String id, long graceSeconds) {
        var request = StopContainerRequest.newBuilder().setContainerId(id).setTimeout(graceSeconds);
        callIgnoringNotFound("StopContainer", request, EMPTY_RESPONSE, TIMEOUT.plusSeconds(graceSeconds));
    }

    public void removeContainer(String id) {
        callIgnoringNotFound("RemoveContainer", idRequest(id), EMPTY_RESPONSE, TIMEOUT);
    }

    public Optional<ContainerDetails> containerStatus(String id) {
        return callIgnoringNotFound(
                        "ContainerStatus", idRequest(id), ContainerStatusResponse.getDefaultInstance(), TIMEOUT)
                .map(ContainerStatusResponse::getStatus)
                .map(status -> new ContainerDetails(
                        toPhase(status.getState()),
                        Instant.EPOCH.plusNanos(status.getCreatedAt()),
                        Instant.EPOCH.plusNanos(status.getStartedAt()),
                        Instant.EPOCH.plusNanos(status.getFinishedAt()),
                        status.getExitCode(),
                        status.getReason(),
                        status.getMessage(),
                        status.getImageRef(),
                        status.getMetadata().getAttempt(),
                        status.getAnnotationsMap(),
                        Path.of(status.getLogPath())));
    }

    public void reopenLog(String id) {
        callRuntime("ReopenContainerLog", idRequest(id), EMPTY_RESPONSE);
    }

    public void updateResources(String id, LinuxContainerResources.Builder resources) {
        callRuntime(
                "UpdateContainerResources",
                UpdateContainerResourcesRequest.newBuilder().setContainerId(id).setLinux(resources),
                EMPTY_RESPONSE);
    }

    /** Returns the bytes in each container's writable layer, by ID. containerd measures them every ten seconds. */
    public Map<String, Long> writableLayerBytes() {
        return listRawStats()
                .collect(Collectors.toMap(
                        stats -> stats.getAttributes().getId(),
                        stats -> stats.getWritableLayer().getUsedBytes().getValue()));
    }

    private Stream<CriProto.ContainerStats> listRawStats() {
        var request = ListContainerStatsRequest.newBuilder();
        request.getFilterBuilder().putAllLabelSelector(labelSelector(""));
        return callRuntime("ListContainerStats", request, ListContainerStatsResponse.getDefaultInstance())
                .getStatsList()
                .stream();
    }

    public List<ContainerStats> listContainerStats() {
        return listRawStats()
                .filter(CriProto.ContainerStats::hasCpu)
                .map(stats -> new ContainerStats(
                        stats.getAttributes().getId(),
                        Instant.EPOCH.plusNanos(stats.getCpu().getTimestamp()),
                        stats.getCpu().getUsageCoreNanoSeconds().getValue(),
                        stats.getMemory().getWorkingSetBytes().getValue()))
                .toList();
    }

    /** Runs a command in a container until it exits or times out. */
    public ExecResult execSync(String id, List<String> command, Duration timeout) {
        var request = ExecSyncRequest.newBuilder()
                .setContainerId(id)
                .addAllCmd(command)
                .setTimeout(Math.max(1, timeout.toSeconds()));
        var response = grpc.call(
                RUNTIME_SERVICE_PREFIX + "ExecSync",
                request,
                ExecSyncResponse.getDefaultInstance(),
                TIMEOUT.plus(timeout));
        return new ExecResult(
                response.getExitCode(),
                response.getStdout().toStringUtf8() + response.getStderr().toStringUtf8());
    }

    /** Returns the single-use streaming URL of a new process. A TTY has no separate stderr. */
    URI exec(String id, List<String> command, boolean stdin, boolean tty) {
        var request = ExecRequest.newBuilder().setContainerId(id).addAllCmd(command);
        return requestStreamingUrl(
                "Exec", request.setTty(tty).setStdin(stdin).setStdout(true).setStderr(!tty));
    }

    URI attach(String id, boolean stdin, boolean tty) {
        var request = AttachRequest.newBuilder().setContainerId(id);
        return requestStreamingUrl(
                "Attach", request.setTty(tty).setStdin(stdin).setStdout(true).setStderr(!tty));
    }

    URI portForward(String sandbox) {
        return requestStreamingUrl("PortForward", idRequest(sandbox));
    }

    public Optional<Image> imageStatus(String name) {
        var response =
                callImageService("ImageStatus", imageRequest(name), ImageStatusResponse.getDefaultInstance(), TIMEOUT);
        return response.hasImage() ? Optional.of(toImage(response.getImage())) : Optional.empty();
    }

    public List<Image> listImages() {
        var response =
                callImageService("ListImages", Empty.newBuilder(), ListImagesResponse.getDefaultInstance(), TIMEOUT);
        return response.getImagesList().stream().map(CriClient::toImage).toList();
    }

    /** @param auth an {@code AuthConfig} */
    public void pullImage(String name, @Nullable AuthConfig auth) {
        callImageService(
                "PullImage",
                auth == null ? imageRequest(name) : imageRequest(name).setAuth(auth),
                EMPTY_RESPONSE,
                PULL_TIMEOUT);
    }

    public void removeImage(String id) {
        callImageService("RemoveImage", imageRequest(id), EMPTY_RESPONSE, TIMEOUT);
    }

    /** Returns a directory on the image file system. */
    public Path imageFsMountPoint() {
        var all = callImageService("ImageFsInfo", Empty.newBuilder(), ImageFsInfoResponse.getDefaultInstance(), TIMEOUT)
                .getImageFilesystemsList();
        return Path.of(all.isEmpty() ? "" : all.getLast().getFsId().getMountpoint());
    }

    @Override
    public void close() {
        grpc.close();
    }

    private static Image toImage(CriProto.Image image) {
        return new Image(
                image.getId(),
                Stream.concat(image.getRepoDigestsList().stream(), image.getRepoTagsList().stream())
                        .toList(),
                image.getSize(),
                image.hasUid() ? Optional.of(image.getUid().getValue()) : Optional.empty(),
                image.getUsername());
    }

    private static Phase toPhase(long number) {
        return Phase.values()[Math.clamp(number, 0, Phase.values().length - 1)];
    }

    private static Map<String, String> labelSelector(String uid) {
        return uid.isEmpty() ? Map.of(MANAGED_LABEL, "true") : Map.of(MANAGED_LABEL, "true", POD_UID_LABEL, uid);
    }

    private static Id.Builder idRequest(String id) {
        return Id.newBuilder().setId(id);
    }

    private static ImageRequest.Builder imageRequest(String image) {
        return ImageRequest.newBuilder().setImage(ImageSpec.newBuilder().setImage(image));
    }

    private URI requestStreamingUrl(String method, Message.Builder request) {
        return URI.create(callRuntime(method, request, StreamingResponse.getDefaultInstance())
                .getUrl());
    }

    private <R extends Message> Optional<R> callIgnoringNotFound(
            String method, Message.Builder request, R responseType, Duration timeout) {
        try {
            return Optional.of(grpc.call(RUNTIME_SERVICE_PREFIX + method, request, responseType, timeout));
        } catch (CriException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private <R extends Message> R callRuntime(String method, Message.Builder request, R responseType) {
        return grpc.call(RUNTIME_SERVICE_PREFIX + method, request, responseType, TIMEOUT);
    }

    private <R extends Message> R callImageService(
            String method, Message.Builder request, R responseType, Duration timeout) {
        return grpc.call("runtime.v1.ImageService/" + method, request, responseType, timeout);
    }
}
