package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import io.davit.cri.api.CriProto.LinuxContainerSecurityContext;
import io.davit.cri.api.CriProto.LinuxSandboxSecurityContext;
import io.davit.cri.api.CriProto.NamespaceOption;
import io.davit.cri.api.CriProto.SELinuxOption;
import io.davit.cri.api.CriProto.SecurityProfile;
import io.davit.cri.linux.NodeException;
import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SELinuxOptions;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Sysctl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates security contexts to CRI. Container settings override pod settings. */
public final class SecurityContextMapper {

    private static final int NAMESPACE_MODE_POD = 0;
    private static final int NAMESPACE_MODE_CONTAINER = 1;
    private static final int NAMESPACE_MODE_NODE = 2;
    private static final int NAMESPACE_MODE_TARGET = 3;

    /** The masked paths of {@code procMount: Default}; the runtime has no default of its own. */
    private static final List<String> MASKED_PATHS = List.of(
            "/proc/asound",
            "/proc/acpi",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/sys/firmware",
            "/sys/devices/virtual/powercap");

    private static final List<String> READ_ONLY_PATHS =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    /** The sysctls that affect no other pod. */
    private static final Set<String> SAFE_SYSCTLS = Set.of(
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.tcp_syncookies",
            "net.ipv4.ping_group_range",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_rmem",
            "net.ipv4.tcp_wmem");

    private final ObjectMeta podMetadata;
    private final PodSpec spec;
    private final PodSecurityContext podSecurityContext;
    private final Path seccompProfileRoot;

    /** @param seccompProfileRoot the directory of seccomp profiles of type {@code Localhost} */
    public SecurityContextMapper(Pod pod, Path seccompProfileRoot) {
        this.podMetadata = pod.getMetadata();
        this.spec = pod.getSpec();
        this.podSecurityContext = Objects.requireNonNullElseGet(spec.getSecurityContext(), PodSecurityContext::new);
        this.seccompProfileRoot = seccompProfileRoot;
    }

    /** Returns the {@code LinuxSandboxSecurityContext}. */
    public LinuxSandboxSecurityContext toSandboxSecurityContext() {
        boolean privileged = Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .anyMatch(
                        each -> Boolean.TRUE.equals(securityContextOrEmpty(each).getPrivileged()));
        var context = LinuxSandboxSecurityContext.newBuilder()
                .setNamespaceOptions(namespaceOptions(""))
                .addAllSupplementalGroups(supplementalGroups())
                .setPrivileged(privileged)
                .setSeccomp(securityProfile("RuntimeDefault", null));
        toSelinuxOption(podSecurityContext.getSeLinuxOptions()).ifPresent(context::setSelinuxOptions);
        return context.build();
    }

    /** Returns a sysctl of the pod that could affect other pods. The node does not admit such a pod. */
    public static Optional<String> findForbiddenSysctl(PodSpec spec) {
        return Stream.ofNullable(spec.getSecurityContext())
                .flatMap(context -> context.getSysctls().stream())
                .map(each -> each.getName().replace('/', '.'))
                .filter(name -> !SAFE_SYSCTLS.contains(name)
                        || Boolean.TRUE.equals(name.startsWith("net.") ? spec.getHostNetwork() : spec.getHostIPC()))
                .findFirst();
    }

    Map<String, String> sysctls() {
        Map<String, String> all = new TreeMap<>();
        for (Sysctl each : podSecurityContext.getSysctls()) {
            all.put(each.getName().replace('/', '.'), Objects.requireNonNullElse(each.getValue(), ""));
        }
        return all;
    }

    /**
     * Returns the {@code LinuxContainerSecurityContext}.
     *
     * @param targetContainerId the ID of the container whose PID namespace it joins; empty for none
     * @throws NodeException if the container would violate {@code runAsNonRoot}
     */
    public LinuxContainerSecurityContext toContainerSecurityContext(
            Container container, CriClient.Image image, String targetContainerId) {
        SecurityContext containerContext = securityContextOrEmpty(container);
        Long user = firstNonNull(containerContext.getRunAsUser(), podSecurityContext.getRunAsUser());
        if (Boolean.TRUE.equals(
                firstNonNull(containerContext.getRunAsNonRoot(), podSecurityContext.getRunAsNonRoot()))) {
            requireNonRoot(
                    user,
                    image,
                    " (pod: \"%s_%s(%s)\", container: %s)"
                            .formatted(
                                    podMetadata.getName(),
                                    podMetadata.getNamespace(),
                                    podMetadata.getUid(),
                                    container.getName()));
        }
        if (user == null && image.userName().isEmpty()) {
            user = image.uid().orElse(0L);
        }
        Long group = firstNonNull(containerContext.getRunAsGroup(), podSecurityContext.getRunAsGroup());
        boolean asInImage =
                group == null && containerContext.getRunAsUser() == null && podSecurityContext.getRunAsUser() == null;
        Capabilities capabilities =
                Objects.requireNonNullElseGet(containerContext.getCapabilities(), Capabilities::new);
        SeccompProfile seccomp =
                firstNonNull(containerContext.getSeccompProfile(), podSecurityContext.getSeccompProfile());
        AppArmorProfile appArmor =
                firstNonNull(containerContext.getAppArmorProfile(), podSecurityContext.getAppArmorProfile());
        var context = LinuxContainerSecurityContext.newBuilder()
                .setPrivileged(Boolean.TRUE.equals(containerContext.getPrivileged()))
                .setNamespaceOptions(namespaceOptions(targetContainerId))
                .setReadonlyRootfs(Boolean.TRUE.equals(containerContext.getReadOnlyRootFilesystem()))
                .addAllSupplementalGroups(supplementalGroups())
                .setSupplementalGroupsPolicy("Strict".equals(podSecurityContext.getSupplementalGroupsPolicy()) ? 1 : 0)
                .setNoNewPrivs(Boolean.FALSE.equals(containerContext.getAllowPrivilegeEscalation()))
                .addAllMaskedPaths(MASKED_PATHS)
                .addAllReadonlyPaths(READ_ONLY_PATHS)
                .setSeccomp(
                        seccomp == null
                                ? securityProfile("Unconfined", null)
                                : securityProfile(seccomp.getType(), seccompFile(seccomp)));
        context.getCapabilitiesBuilder()
                .addAllAddCapabilities(capabilities.getAdd())
                .addAllDropCapabilities(capabilities.getDrop());
        toSelinuxOption(firstNonNull(containerContext.getSeLinuxOptions(), podSecurityContext.getSeLinuxOptions()))
                .ifPresent(context::setSelinuxOptions);
        if (!asInImage && user != null) {
            context.getRunAsUserBuilder().setValue(user);
        } else if (!asInImage) {
            context.setRunAsUsername(image.userName());
        }
        if (group != null) {
            context.getRunAsGroupBuilder().setValue(group);
        }
        if (appArmor != null) {
            context.setApparmor(securityProfile(appArmor.getType(), appArmor.getLocalhostProfile()));
        }
        return context.build();
    }

    private static void requireNonRoot(@Nullable Long user, CriClient.Image image, String location) {
        if (user != null && user == 0) {
            throw new NodeException("container's runAsUser breaks non-root policy" + location);
        }
        if (user == null && !image.userName().isEmpty()) {
            throw new NodeException(
                    "container has runAsNonRoot and image has non-numeric user (%s), cannot verify user is non-root"
                                    .formatted(image.userName())
                            + location);
        }
        if (user == null && image.uid().orElse(0L) == 0) {
            throw new NodeException("container has runAsNonRoot and image will run as root" + location);
        }
    }

    private NamespaceOption.Builder namespaceOptions(String targetContainerId) {
        int pidMode = Boolean.TRUE.equals(spec.getShareProcessNamespace())
                ? NAMESPACE_MODE_POD
                : targetContainerId.isEmpty() ? NAMESPACE_MODE_CONTAINER : NAMESPACE_MODE_TARGET;
        return NamespaceOption.newBuilder()
                .setNetwork(Boolean.TRUE.equals(spec.getHostNetwork()) ? NAMESPACE_MODE_NODE : NAMESPACE_MODE_POD)
                .setPid(Boolean.TRUE.equals(spec.getHostPID()) ? NAMESPACE_MODE_NODE : pidMode)
                .setIpc(Boolean.TRUE.equals(spec.getHostIPC()) ? NAMESPACE_MODE_NODE : NAMESPACE_MODE_POD)
                .setTargetId(targetContainerId);
    }

    private List<Long> supplementalGroups() {
        return Stream.concat(
                        Stream.ofNullable(podSecurityContext.getFsGroup()),
                        podSecurityContext.getSupplementalGroups().stream())
                .toList();
    }

    private @Nullable String seccompFile(SeccompProfile profile) {
        return profile.getLocalhostProfile() == null
                ? null
                : seccompProfileRoot.resolve(profile.getLocalhostProfile()).toString();
    }

    private static SecurityProfile.Builder securityProfile(String type, @Nullable String reference) {
        return SecurityProfile.newBuilder()
                .setProfileType(
                        List.of("RuntimeDefault", "Unconfined", "Localhost").indexOf(type))
                .setLocalhostRef(Objects.requireNonNullElse(reference, ""));
    }

    private static Optional<SELinuxOption> toSelinuxOption(@Nullable SELinuxOptions options) {
        return Optional.ofNullable(options)
                .map(set -> SELinuxOption.newBuilder()
                        .setUser(Objects.requireNonNullElse(set.getUser(), ""))
                        .setRole(Objects.requireNonNullElse(set.getRole(), ""))
                        .setType(Objects.requireNonNullElse(set.getType(), ""))
                        .setLevel(Objects.requireNonNullElse(set.getLevel(), ""))
                        .build());
    }

    private static SecurityContext securityContextOrEmpty(Container container) {
        return Objects.requireNonNullElseGet(container.getSecurityContext(), SecurityContext::new);
    }

    private static <T> @Nullable T firstNonNull(@Nullable T preferred, @Nullable T fallback) {
        return preferred != null ? preferred : fallback;
    }
}
