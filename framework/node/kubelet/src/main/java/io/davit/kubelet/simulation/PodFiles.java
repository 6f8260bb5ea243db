package io.davit.kubelet.simulation;

import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.ContainerInstance;
import io.davit.kubelet.configuration.ContainerEnvironment;
import io.davit.kubelet.configuration.DownwardApi;
import io.davit.kubelet.configuration.PodTokens;
import io.davit.kubelet.simulation.shell.ContainerFileSystem;
import io.davit.kubelet.simulation.shell.Disk;
import io.davit.kubelet.simulation.shell.Shell;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The files of simulated containers: the volumes that a kubelet would mount, and the files written since. */
final class PodFiles {

    private static final int DEFAULT_FILE_MODE = 0644;

    private final ClusterView clusterView;

    /** The writable disks, by pod UID and then by volume or container. */
    private final Map<String, Map<String, Disk>> writableDisksByPodUid = new ConcurrentHashMap<>();

    private final PvcDisks pvcDisks = new PvcDisks();

    PodFiles(ClusterView clusterView) {
        this.clusterView = clusterView;
    }

    static String hostname(Pod pod) {
        return Objects.requireNonNullElse(
                pod.getSpec().getHostname(), pod.getMetadata().getName());
    }

    ContainerFileSystem openFileSystem(ContainerInstance instance) {
        releaseDisksOfDeletedPods();
        return buildFileSystem(
                instance,
                writableDisksByPodUid.computeIfAbsent(
                        instance.pod().getMetadata().getUid(), any -> new ConcurrentHashMap<>()),
                true);
    }

    /** An action on a container's files. */
    interface FileAction {
        void accept(ContainerFileSystem files) throws IOException, InterruptedException;
    }

    /** Runs an action on the files as they were when the container started, and discards its writes. */
    void withTransientFiles(ContainerInstance instance, FileAction action) throws IOException, InterruptedException {
        Map<String, Disk> disks = new HashMap<>();
        try {
            action.accept(buildFileSystem(instance, disks, false));
        } finally {
            disks.values().forEach(Disk::clear);
        }
    }

    /**
     * @param persistent whether PVCs contain the files that were written to them
     */
    private ContainerFileSystem buildFileSystem(
            ContainerInstance instance, Map<String, Disk> disks, boolean persistent) {
        Pod pod = instance.pod();
        ClusterClient api = clusterView.apiForNode(pod.getSpec().getNodeName());
        Disk containerDisk =
                disks.computeIfAbsent("container " + instance.id(), any -> createRootDisk(pod, instance.startedAt()));
        Map<String, Disk> mounted = new HashMap<>();
        for (VolumeMount mount : instance.container().getVolumeMounts()) {
            pod.getSpec().getVolumes().stream()
                    .filter(volume -> volume.getName().equals(mount.getName()))
                    .findFirst()
                    .ifPresent(volume -> {
                        if (persistent && volume.getPersistentVolumeClaim() != null) {
                            String claim = volume.getPersistentVolumeClaim().getClaimName();
                            mounted.put(
                                    mountPath(mount),
                                    pvcDisks.getOrCreateDisk(
                                            api, pod.getMetadata().getNamespace(), claim));
                        } else {
                            mountVolume(
                                    new VolumeContents(api, pod, instance.startedAt()), volume, mount, disks, mounted);
                        }
                    });
        }
        return new ContainerFileSystem(containerDisk, mounted);
    }

    private void releaseDisksOfDeletedPods() {
        Set<String> existing = new HashSet<>();
        clusterView.pods().forEach(pod -> existing.add(pod.getMetadata().getUid()));
        writableDisksByPodUid.forEach((uid, disks) -> {
            if (!existing.contains(uid)) {
                writableDisksByPodUid.remove(uid);
                disks.values().forEach(Disk::clear);
            }
        });
    }

    private static Disk createRootDisk(Pod pod, Instant time) {
        Disk disk = Disk.writable();
        Shell.programNames().forEach(program -> disk.addFile("/bin/" + program, 0755, time, () -> new byte[0]));
        BiConsumer<String, String> files =
                (path, text) -> disk.addFile(path, DEFAULT_FILE_MODE, time, utf8Content(text));
        files.accept("/etc/hostname", hostname(pod) + "\n");
        files.accept("/etc/hosts", hostsFile(pod));
        files.accept("/etc/resolv.conf", resolvConf(pod));
        files.accept("/etc/passwd", "root:x:0:0:root:/root:/bin/sh\n");
        files.accept("/etc/os-release", "NAME=\"Simulated\"\nID=simulated\n");
        List.of("/root", "/tmp", "/var", "/var/log").forEach(path -> disk.addDirectory(path, time));
        return disk;
    }

    private static Supplier<byte[]> utf8Content(String text) {
        return () -> text.getBytes(StandardCharsets.UTF_8);
    }

    private static String hostsFile(Pod pod) {
        StringBuilder hosts = new StringBuilder(
                "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost\n");
        hosts.append(pod.getStatus().getPodIP())
                .append('\t')
                .append(hostname(pod))
                .append('\n');
        pod.getSpec()
                .getHostAliases()
                .forEach(alias -> hosts.append(alias.getIp())
                        .append('\t')
                        .append(String.join("\t", alias.getHostnames()))
                        .append('\n'));
        return hosts.toString();
    }

    private static String resolvConf(Pod pod) {
        return """
                search %s.svc.cluster.local svc.cluster.local cluster.local
                nameserver 10.96.0.10
                options ndots:5
                """.formatted(pod.getMetadata().getNamespace());
    }

    private static String mountPath(VolumeMount mount) {
        return mount.getMountPath().replaceAll("/+$", "");
    }

    private static void mountVolume(
            VolumeContents source,
            Volume volume,
            VolumeMount mount,
            Map<String, Disk> disks,
            Map<String, Disk> mounted) {
        Map<String, Supplier<byte[]>> files = source.projectFiles(volume);
        String path = mountPath(mount);
        if (files == null) {
            mounted.put(path, disks.computeIfAbsent("volume " + volume.getName(), any -> Disk.writable()));
            return;
        }
        Disk disk = Disk.readOnly();
        String part = mount.getSubPath();
        files.forEach((name, content) -> {
            if (part == null || part.isEmpty()) {
                disk.addFile("/" + name, DEFAULT_FILE_MODE, source.time(), content);
            } else if (name.equals(part)) {
                disk.addFile("", DEFAULT_FILE_MODE, source.time(), content);
            }
        });
        mounted.put(path, disk);
    }

    /** The source of volume contents. */
    private record VolumeContents(ClusterClient api, Pod pod, Instant time) {

        /** Returns a volume's files by path; null for a volume that starts empty. */
        @Nullable
        Map<String, Supplier<byte[]>> projectFiles(Volume volume) {
            if (volume.getConfigMap() != null) {
                return configMapFiles(
                        volume.getConfigMap().getName(), volume.getConfigMap().getItems());
            }
            if (volume.getSecret() != null) {
                return secretFiles(
                        volume.getSecret().getSecretName(), volume.getSecret().getItems());
            }
            if (volume.getDownwardAPI() != null) {
                return downwardApiFiles(volume.getDownwardAPI().getItems());
            }
            if (volume.getProjected() == null) {
                return null;
            }
            Map<String, Supplier<byte[]>> all = new LinkedHashMap<>();
            volume.getProjected().getSources().forEach(each -> all.putAll(projectFiles(each)));
            return all;
        }

        private Map<String, Supplier<byte[]>> projectFiles(VolumeProjection source) {
            if (source.getConfigMap() != null) {
                return configMapFiles(
                        source.getConfigMap().getName(), source.getConfigMap().getItems());
            }
            if (source.getSecret() != null) {
                return secretFiles(
                        source.getSecret().getName(), source.getSecret().getItems());
            }
            if (source.getDownwardAPI() != null) {
                return downwardApiFiles(source.getDownwardAPI().getItems());
            }
            ServiceAccountTokenProjection token = source.getServiceAccountToken();
            return token == null ? Map.of() : Map.of(token.getPath(), () -> requestToken(token));
        }

        private Map<String, Supplier<byte[]>> configMapFiles(String name, List<KeyToPath> items) {
            Map<String, Supplier<byte[]>> all = new LinkedHashMap<>();
            ContainerEnvironment.fetchConfigMapData(api, pod, name)
                    .forEach((key, value) -> all.put(key, utf8Content(value)));
            return selectItems(all, items);
        }

        private Map<String, Supplier<byte[]>> secretFiles(String name, List<KeyToPath> items) {
            Map<String, Supplier<byte[]>> all = new LinkedHashMap<>();
            ContainerEnvironment.fetchSecretData(api, pod, name).forEach((key, value) -> all.put(key, () -> value));
            return selectItems(all, items);
        }

        private static Map<String, Supplier<byte[]>> selectItems(
                Map<String, Supplier<byte[]>> all, List<KeyToPath> items) {
            if (items.isEmpty()) {
                return all;
            }
            Map<String, Supplier<byte[]>> selected = new LinkedHashMap<>();
            for (KeyToPath item : items) {
                Supplier<byte[]> content = all.get(item.getKey());
                if (content != null) {
                    selected.put(item.getPath(), content);
                }
            }
            return selected;
        }

        private Map<String, Supplier<byte[]>> downwardApiFiles(List<DownwardAPIVolumeFile> items) {
            Map<String, Supplier<byte[]>> all = new LinkedHashMap<>();
            for (DownwardAPIVolumeFile item : items) {
                String value = item.getFieldRef() != null
                        ? DownwardApi.resolveFieldRef(pod, item.getFieldRef().getFieldPath())
                        : DownwardApi.resolveResourceFieldRef(
                                pod, pod.getSpec().getContainers().getFirst(), item.getResourceFieldRef(), Map.of());
                all.put(item.getPath(), utf8Content(Objects.requireNonNullElse(value, "")));
            }
            return all;
        }

        /** Requests a new token, bound to this pod, on every read. */
        private byte[] requestToken(ServiceAccountTokenProjection projection) {
            return PodTokens.requestToken(api, pod, projection)
                    .path("token")
                    .asText()
                    .getBytes(StandardCharsets.UTF_8);
        }
    }
}
