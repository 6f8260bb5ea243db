package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.api.CriProto.ContainerConfig;
import io.davit.cri.api.CriProto.LinuxContainerConfig;
import io.davit.cri.api.CriProto.LinuxContainerResources;
import io.davit.cri.api.CriProto.Mount;
import io.davit.cri.api.CriProto.PodSandboxConfig;
import io.davit.cri.api.CriProto.PortMapping;
import io.davit.cri.linux.HostInfo;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ResolvConf;
import io.davit.cri.volumes.PodVolumes;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.configuration.ContainerEnvironment;
import io.davit.network.policy.DestinationPort;
import io.davit.scheduler.predicates.PodRequests;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the CRI configurations of a pod's sandbox and containers, and creates the files that they mount. */
final class CriConfigFactory {

    /** The annotation that holds the image name from the pod spec. */
    static final String IMAGE_ANNOTATION = "davit.io/image";

    private static final long CPU_PERIOD_MICROS = 100_000;

    private final Pod pod;
    private final NodeContext nodeContext;
    private final Path podDataDirectory;
    private final SecurityContextMapper securityContextMapper;

    CriConfigFactory(Pod pod, NodeContext nodeContext) {
        this.pod = pod;
        this.nodeContext = nodeContext;
        this.podDataDirectory = nodeContext.directory().podDirectory(pod);
        this.securityContextMapper = new SecurityContextMapper(
                pod, nodeContext.settings().directory().resolve("seccomp"));
    }

    /** Returns the {@code PodSandboxConfig}. */
    PodSandboxConfig buildSandboxConfig(int attempt) {
        ObjectMeta meta = pod.getMetadata();
        PodDnsSettings dnsSettings = new PodDnsSettings(pod);
        ResolvConf resolver = dnsSettings.buildResolvConf(
                nodeContext.network().dnsAddress(),
                ResolvConf.read(nodeContext.settings().resolvConf()));
        Map<String, String> labels = new TreeMap<>(meta.getLabels());
        labels.putAll(PodIdentity.of(pod).labels());
        var config = PodSandboxConfig.newBuilder()
                .setHostname(dnsSettings.hostname())
                .setLogDirectory(PodLogs.podLogDirectory(PodIdentity.of(pod)).toString())
                .putAllLabels(labels)
                .putAllAnnotations(meta.getAnnotations())
                .putAllLabels(nodeContext.sandboxLabels());
        config.getMetadataBuilder()
                .setName(meta.getName())
                .setUid(meta.getUid())
                .setNamespace(meta.getNamespace())
                .setAttempt(attempt);
        config.getDnsConfigBuilder()
                .addAllServers(resolver.nameservers())
                .addAllSearches(resolver.searches())
                .addAllOptions(resolver.options());
        config.getLinuxBuilder()
                .setCgroupParent(nodeContext.cgroupParent())
                .setSecurityContext(securityContextMapper.toSandboxSecurityContext())
                .putAllSysctls(securityContextMapper.sysctls());
        DestinationPort.containerPorts(pod)
                .filter(port -> port.getHostPort() != null)
                .forEach(port -> config.addPortMappings(toPortMapping(port)));
        return config.build();
    }

    /** Returns the {@code ContainerConfig}. */
    ContainerConfig buildContainerConfig(Container container, int attempt, CriClient.Image image, PodVolumes volumes) {
        ContainerEnvironment environment = ContainerEnvironment.of(
                nodeContext.cluster().api(),
                pod,
                container,
                nodeContext.network().state().services(),
                nodeContext.allocatable());
        Map<String, String> labels = new TreeMap<>(PodIdentity.of(pod).labels());
        labels.put("io.kubernetes.container.name", container.getName());
        var linux = LinuxContainerConfig.newBuilder()
                .setResources(buildLinuxResources(container))
                .setSecurityContext(securityContextMapper.toContainerSecurityContext(
                        container, image, findTargetContainerId(container)));
        var config = ContainerConfig.newBuilder()
                .addAllCommand(
                        container.getCommand().stream().map(environment::expand).toList())
                .addAllArgs(
                        container.getArgs().stream().map(environment::expand).toList())
                .setWorkingDir(Objects.requireNonNullElse(container.getWorkingDir(), ""))
                .putAllLabels(labels)
                .putAnnotations(IMAGE_ANNOTATION, container.getImage())
                .setLogPath(container.getName() + "/" + attempt + ".log")
                .setStdin(Boolean.TRUE.equals(container.getStdin()))
                .setStdinOnce(Boolean.TRUE.equals(container.getStdinOnce()))
                .setTty(Boolean.TRUE.equals(container.getTty()))
                .setLinux(linux);
        config.getMetadataBuilder().setName(container.getName()).setAttempt(attempt);
        config.getImageBuilder().setImage(image.id());
        environment
                .variables()
                .forEach((name, value) -> config.addEnvsBuilder().setKey(name).setValue(value));
        prepareMounts(container, attempt, environment, volumes).forEach(config::addMounts);
        return config.build();
    }

    /** Returns the termination message file of a container instance. */
    static Path terminationLogPath(Path podDirectory, String container, int attempt) {
        return podDirectory.resolve("containers").resolve(container).resolve(attempt + ".message");
    }

    private List<Mount.Builder> prepareMounts(
            Container container, int attempt, ContainerEnvironment environment, PodVolumes volumes) {
        Map<String, Mount.Builder> mounts = new LinkedHashMap<>();
        for (VolumeMount mount : container.getVolumeMounts()) {
            String subPath = mount.getSubPathExpr() != null
                    ? environment.expand(mount.getSubPathExpr())
                    : Objects.requireNonNullElse(mount.getSubPath(), "");
            if (subPath.startsWith("/") || List.of(subPath.split("/")).contains("..")) {
                throw new NodeException("subPath \"" + subPath + "\" must be a relative path without '..'");
            }
            PodVolumes.MountSource source = volumes.resolveMountSource(
                    pod, mount.getName(), subPath, container.getName() + "/" + mounts.size());
            String path = mount.getMountPath().startsWith("/") ? mount.getMountPath() : "/" + mount.getMountPath();
            int propagation =
                    List.of("HostToContainer", "Bidirectional").indexOf(String.valueOf(mount.getMountPropagation()))
                            + 1;
            mounts.put(
                    path,
                    newMount(path, source.path(), source.readOnly() || Boolean.TRUE.equals(mount.getReadOnly()))
                            .setPropagation(propagation));
        }
        try {
            Files.createDirectories(PodLogs.podLogDirectory(PodIdentity.of(pod)).resolve(container.getName()));
            Path message = terminationLogPath(podDataDirectory, container.getName(), attempt);
            Files.createDirectories(message.getParent());
            Files.setAttribute(Files.writeString(message, ""), "unix:mode", 0666);
            if (container.getTerminationMessagePath() != null) {
                mounts.putIfAbsent(
                        container.getTerminationMessagePath(),
                        newMount(container.getTerminationMessagePath(), message, false));
            }
            Path hosts = message.resolveSibling("hosts");
            Files.setAttribute(
                    Files.writeString(
                            hosts,
                            new PodDnsSettings(pod)
                                    .buildHostsFile(pod.getStatus().getPodIP())),
                    "unix:mode",
                    0644);
            mounts.putIfAbsent("/etc/hosts", newMount("/etc/hosts", hosts, false));
        } catch (IOException e) {
            throw NodeException.of("cannot create the container's files", e);
        }
        return List.copyOf(mounts.values());
    }

    private static Mount.Builder newMount(String containerPath, Path hostPath, boolean readOnly) {
        return Mount.newBuilder()
                .setContainerPath(containerPath)
                .setHostPath(hostPath.toString())
                .setReadonly(readOnly);
    }

    private static PortMapping.Builder toPortMapping(ContainerPort port) {
        return PortMapping.newBuilder()
                .setProtocol(List.of("TCP", "UDP", "SCTP").indexOf(DestinationPort.protocolOrDefault(port)))
                .setContainerPort(port.getContainerPort())
                .setHostPort(port.getHostPort())
                .setHostIp(Objects.requireNonNullElse(port.getHostIP(), ""));
    }

    /** Returns the target container of an ephemeral container. */
    private String findTargetContainerId(Container container) {
        return pod.getSpec().getEphemeralContainers().stream()
                .filter(each -> each.getName().equals(container.getName()) && each.getTargetContainerName() != null)
                .flatMap(each -> PodContainers.findStatus(pod, each.getTargetContainerName()).stream())
                .flatMap(status -> Stream.ofNullable(status.getContainerID()))
                .map(CriRuntime::stripRuntimePrefix)
                .findFirst()
                .orElse("");
    }

    /** Returns the {@code LinuxContainerResources}. Pod-level limits apply to each container that has none. */
    LinuxContainerResources.Builder buildLinuxResources(Container container) {
        ResourceRequirements containerResources =
                Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
        Map<String, Long> requests = PodRequests.toAmounts(containerResources.getRequests());
        Map<String, Long> limits = new HashMap<>(PodRequests.toAmounts(
                pod.getSpec().getResources() == null
                        ? null
                        : pod.getSpec().getResources().getLimits()));
        limits.putAll(PodRequests.toAmounts(containerResources.getLimits()));
        long milliCores = limits.getOrDefault(PodRequests.CPU_RESOURCE, 0L);
        long memory = limits.getOrDefault(PodRequests.MEMORY_RESOURCE, 0L);
        return LinuxContainerResources.newBuilder()
                .setCpuPeriod(CPU_PERIOD_MICROS)
                .setCpuQuota(milliCores == 0 ? 0 : Math.max(1_000, milliCores * CPU_PERIOD_MICROS / 1_000))
                .setCpuShares(
                        Math.clamp(requests.getOrDefault(PodRequests.CPU_RESOURCE, 0L) * 1024 / 1_000, 2, 262_144))
                .setMemoryLimitInBytes(memory)
                .setOomScoreAdj(oomScoreAdj(requests.getOrDefault(PodRequests.MEMORY_RESOURCE, 0L)))
                .setMemorySwapLimitInBytes(memory); // no swap
    }

    /** Returns the OOM score adjustment: the smaller a container's memory request, the sooner the kernel kills it. */
    private long oomScoreAdj(long requested) {
        return switch (String.valueOf(pod.getStatus().getQosClass())) {
            case "Guaranteed" -> -997;
            case "BestEffort" -> 1_000;
            default -> Math.clamp(1_000 - 1_000 * requested / HostInfo.totalMemoryBytes(), 3, 999);
        };
    }
}
