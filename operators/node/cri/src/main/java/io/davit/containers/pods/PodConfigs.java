package io.davit.containers.pods;

import io.davit.containers.cri.Cri;
import io.davit.containers.cri.Cri.Owner;
import io.davit.containers.cri.Message;
import io.davit.containers.linux.Host;
import io.davit.containers.linux.NodeException;
import io.davit.containers.linux.ResolvConf;
import io.davit.containers.volumes.PodVolumes;
import io.davit.network.policy.Port;
import io.davit.node.access.PodContainers;
import io.davit.node.configuration.Environment;
import io.davit.operator.runtime.match.Requests;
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
final class PodConfigs {

    /** The annotation that holds the image name from the pod spec. */
    static final String IMAGE = "davit.io/image";

    private static final long CPU_PERIOD = 100_000;

    private final Pod pod;
    private final NodeContext node;
    private final Path directory;
    private final Security security;

    PodConfigs(Pod pod, NodeContext node) {
        this.pod = pod;
        this.node = node;
        this.directory = node.directory().of(pod);
        this.security = new Security(pod, node.settings().directory().resolve("seccomp"));
    }

    /** Returns the {@code PodSandboxConfig}. */
    Message sandbox(int attempt) {
        ObjectMeta meta = pod.getMetadata();
        PodNames names = new PodNames(pod);
        ResolvConf resolver = names.resolver(
                node.network().dnsAddress(), ResolvConf.read(node.settings().resolvConf()));
        Map<String, String> labels = new TreeMap<>(meta.getLabels());
        labels.putAll(Owner.of(pod).labels());
        return new Message()
                .message(
                        1,
                        new Message()
                                .text(1, meta.getName())
                                .text(2, meta.getUid())
                                .text(3, meta.getNamespace())
                                .number(4, attempt)) // metadata
                .text(2, names.hostname()) // hostname
                .text(3, directory.resolve("logs").toString()) // log_directory
                .message(
                        4,
                        new Message()
                                .texts(1, resolver.servers())
                                .texts(2, resolver.searches())
                                .texts(3, resolver.options())) // dns_config
                .messages(
                        5,
                        Port.declared(pod)
                                .filter(port -> port.getHostPort() != null)
                                .map(PodConfigs::mapping)
                                .toList()) // port_mappings
                .map(6, labels) // labels
                .map(7, meta.getAnnotations()) // annotations
                .message(
                        8,
                        new Message()
                                .text(1, node.cgroupParent())
                                .message(2, security.ofSandbox())
                                .map(3, security.sysctls())); // linux
    }

    /** Returns the {@code ContainerConfig}. */
    Message container(Container container, int attempt, Cri.Image image, PodVolumes volumes) {
        Environment environment = Environment.of(
                node.cluster().api(), pod, container, node.network().state().services(), node.allocatable());
        Map<String, String> labels = new TreeMap<>(Owner.of(pod).labels());
        labels.put("io.kubernetes.container.name", container.getName());
        Message linux = new Message()
                .message(1, resources(container))
                .message(2, security.of(container, image, target(container)));
        return new Message()
                .message(1, new Message().text(1, container.getName()).number(2, attempt)) // metadata
                .message(2, new Message().text(1, image.id())) // image
                .texts(
                        3,
                        container.getCommand().stream().map(environment::expand).toList()) // command
                .texts(4, container.getArgs().stream().map(environment::expand).toList()) // args
                .text(5, container.getWorkingDir()) // working_dir
                .map(6, environment.variables()) // envs
                .messages(7, mounts(container, attempt, environment, volumes)) // mounts
                .map(9, labels) // labels
                .map(10, Map.of(IMAGE, container.getImage())) // annotations
                .text(11, container.getName() + "/" + attempt + ".log") // log_path
                .flag(12, container.getStdin()) // stdin
                .flag(13, container.getStdinOnce()) // stdin_once
                .flag(14, container.getTty()) // tty
                .message(15, linux); // linux
    }

    /** Returns the termination message file of a container instance. */
    static Path terminationLog(Path podDirectory, String container, int attempt) {
        return podDirectory.resolve("containers").resolve(container).resolve(attempt + ".message");
    }

    private List<Message> mounts(Container container, int attempt, Environment environment, PodVolumes volumes) {
        Map<String, Message> mounts = new LinkedHashMap<>();
        for (VolumeMount mount : container.getVolumeMounts()) {
            String subPath = mount.getSubPathExpr() != null
                    ? environment.expand(mount.getSubPathExpr())
                    : Objects.requireNonNullElse(mount.getSubPath(), "");
            if (subPath.startsWith("/") || List.of(subPath.split("/")).contains("..")) {
                throw new NodeException("subPath \"" + subPath + "\" must be a relative path without '..'");
            }
            PodVolumes.Source source =
                    volumes.source(pod, mount.getName(), subPath, container.getName() + "/" + mounts.size());
            String path = mount.getMountPath().startsWith("/") ? mount.getMountPath() : "/" + mount.getMountPath();
            int propagation =
                    List.of("HostToContainer", "Bidirectional").indexOf(String.valueOf(mount.getMountPropagation()))
                            + 1;
            mounts.put(
                    path,
                    mount(path, source.path(), source.readOnly() || Boolean.TRUE.equals(mount.getReadOnly()))
                            .number(5, propagation));
        }
        try {
            Files.createDirectories(directory.resolve("logs").resolve(container.getName()));
            Path message = terminationLog(directory, container.getName(), attempt);
            Files.createDirectories(message.getParent());
            Files.setAttribute(Files.writeString(message, ""), "unix:mode", 0666);
            if (container.getTerminationMessagePath() != null) {
                mounts.putIfAbsent(
                        container.getTerminationMessagePath(),
                        mount(container.getTerminationMessagePath(), message, false));
            }
            Path hosts = message.resolveSibling("hosts");
            Files.setAttribute(
                    Files.writeString(
                            hosts, new PodNames(pod).hosts(pod.getStatus().getPodIP())),
                    "unix:mode",
                    0644);
            mounts.putIfAbsent("/etc/hosts", mount("/etc/hosts", hosts, false));
        } catch (IOException e) {
            throw NodeException.of("cannot create the container's files", e);
        }
        return List.copyOf(mounts.values());
    }

    private static Message mount(String inside, Path outside, boolean readOnly) {
        return new Message().text(1, inside).text(2, outside.toString()).flag(3, readOnly);
    }

    private static Message mapping(ContainerPort port) {
        return new Message()
                .number(1, List.of("TCP", "UDP", "SCTP").indexOf(Port.protocol(port)))
                .number(2, port.getContainerPort())
                .number(3, port.getHostPort())
                .text(4, port.getHostIP());
    }

    /** Returns the target container of an ephemeral container. */
    private String target(Container container) {
        return pod.getSpec().getEphemeralContainers().stream()
                .filter(each -> each.getName().equals(container.getName()) && each.getTargetContainerName() != null)
                .flatMap(each -> PodContainers.status(pod, each.getTargetContainerName()).stream())
                .flatMap(status -> Stream.ofNullable(status.getContainerID()))
                .map(CriRuntime::bare)
                .findFirst()
                .orElse("");
    }

    /** Returns the {@code LinuxContainerResources}. Pod-level limits apply to each container that has none. */
    private Message resources(Container container) {
        ResourceRequirements own = Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new);
        Map<String, Long> requests = Requests.amounts(own.getRequests());
        Map<String, Long> limits = new HashMap<>(Requests.amounts(
                pod.getSpec().getResources() == null
                        ? null
                        : pod.getSpec().getResources().getLimits()));
        limits.putAll(Requests.amounts(own.getLimits()));
        long milliCores = limits.getOrDefault(Requests.CPU, 0L);
        long memory = limits.getOrDefault(Requests.MEMORY, 0L);
        return new Message()
                .number(1, CPU_PERIOD) // cpu_period
                .number(2, milliCores == 0 ? 0 : Math.max(1_000, milliCores * CPU_PERIOD / 1_000)) // cpu_quota
                .number(3, Math.clamp(requests.getOrDefault(Requests.CPU, 0L) * 1024 / 1_000, 2, 262_144)) // cpu_shares
                .number(4, memory) // memory_limit_in_bytes
                .number(5, oomScore(requests.getOrDefault(Requests.MEMORY, 0L))) // oom_score_adj
                .number(10, memory); // memory_swap_limit_in_bytes: no swap
    }

    /** Returns the OOM score adjustment: the smaller a container's memory request, the sooner the kernel kills it. */
    private long oomScore(long requested) {
        return switch (String.valueOf(pod.getStatus().getQosClass())) {
            case "Guaranteed" -> -997;
            case "BestEffort" -> 1_000;
            default -> Math.clamp(1_000 - 1_000 * requested / Host.memory(), 3, 999);
        };
    }
}
