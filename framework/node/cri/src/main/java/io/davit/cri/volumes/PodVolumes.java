package io.davit.cri.volumes;

import io.davit.cri.linux.Mounts;
import io.davit.cri.linux.NodeException;
import io.davit.cri.volumes.AtomicWriter.FileContent;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.fields.SupportedFields;
import io.davit.kubelet.volumes.PvcMounts;
import io.davit.operator.Events;
import io.davit.operator.client.ClusterClient;
import io.davit.scheduler.predicates.PvcReference;
import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The volumes of one pod. Setting them up again, such as after an agent restart, preserves their data. */
public final class PodVolumes {

    private static final int SETGID_BIT = 02000;
    private static final String API_ACCESS_VOLUME_PREFIX = "kube-api-access-";
    private static final String MOUNT_OPTIONS_ANNOTATION = "volume.beta.kubernetes.io/mount-options";

    private final ClusterClient api;
    private final NodeDirectory nodeDirectory;
    private final Map<String, Quantity> allocatable;
    private final PvcMounts pvcMounts;
    private final Events events;
    private final TokenCache tokenCache;
    private final Map<String, MountSource> readyVolumes = new ConcurrentHashMap<>();
    private final Map<String, Map<String, FileContent>> writtenFilesByVolume = new HashMap<>();
    private boolean closed;

    /** The host path that a container mounts. */
    public record MountSource(Path path, boolean readOnly) {}

    public PodVolumes(
            ClusterClient api,
            NodeDirectory nodeDirectory,
            Map<String, Quantity> allocatable,
            PvcMounts pvcMounts,
            Events events) {
        this.api = api;
        this.nodeDirectory = nodeDirectory;
        this.allocatable = allocatable;
        this.pvcMounts = pvcMounts;
        this.events = events;
        this.tokenCache = new TokenCache(api);
    }

    /**
     * Sets up all volumes of the pod.
     *
     * @throws NodeException with kubelet's message if a volume cannot be set up
     */
    public void setUp(Pod pod, Instant now) {
        setUp(pod, volume -> true, now);
    }

    /** Sets up all volumes except the injected service account token volume, which rarely fails. */
    public void setUpDeclaredVolumes(Pod pod, Instant now) {
        setUp(pod, volume -> !volume.getName().startsWith(API_ACCESS_VOLUME_PREFIX), now);
    }

    private synchronized void setUp(Pod pod, Predicate<Volume> filter, Instant now) {
        VolumeSourceCache sources = new VolumeSourceCache(api);
        for (Volume volume : pod.getSpec().getVolumes()) {
            try {
                if (filter.test(volume) && !readyVolumes.containsKey(volume.getName())) {
                    readyVolumes.put(volume.getName(), setUp(pod, volume, sources, now));
                }
            } catch (IOException e) {
                throw NodeException.of(setUpFailurePrefix(volume), e);
            } catch (NodeException | KubernetesClientException e) {
                throw new NodeException(setUpFailurePrefix(volume) + ": " + e.getMessage(), e);
            }
        }
    }

    /**
     * Refreshes the volumes whose content comes from the API. A volume that fails keeps its files.
     *
     * @return the failures
     */
    public synchronized List<String> refresh(Pod pod, VolumeSourceCache sources, Instant now) {
        List<String> failures = new ArrayList<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            try {
                if (!closed && ProjectedFiles.asProjectedVolume(volume).isPresent()) {
                    setUp(pod, volume, sources, now);
                }
            } catch (IOException | NodeException | KubernetesClientException e) {
                failures.add(setUpFailurePrefix(volume) + ": " + e.getMessage());
            }
        }
        return failures;
    }

    /** Stops refreshing. Call it before removing the pod's directory. */
    public synchronized void close() {
        closed = true;
    }

    /**
     * @param mountName a name for this mount that is unique within the pod
     */
    public MountSource resolveMountSource(Pod pod, String volume, String subPath, String mountName) {
        MountSource volumeSource = readyVolumes.get(volume);
        if (volumeSource == null) {
            throw new NodeException("cannot find volume \"" + volume + "\" to mount");
        }
        if (subPath.isEmpty()) {
            return volumeSource;
        }
        Path target = nodeDirectory.podDirectory(pod).resolve("subpaths").resolve(mountName);
        try {
            Mounts.bindMountSubPath(volumeSource.path(), Path.of(subPath), target);
        } catch (IOException e) {
            throw NodeException.of("failed to prepare subPath for volumeMount \"" + volume + "\"", e);
        }
        return new MountSource(target, volumeSource.readOnly());
    }

    private static String setUpFailurePrefix(Volume volume) {
        return "MountVolume.SetUp failed for volume \"%s\" ".formatted(volume.getName());
    }

    private MountSource setUp(Pod pod, Volume volume, VolumeSourceCache sources, Instant now) throws IOException {
        Path volumeDirectory =
                nodeDirectory.podDirectory(pod).resolve("volumes").resolve(volume.getName());
        Optional<ProjectedVolumeSource> projected = ProjectedFiles.asProjectedVolume(volume);
        if (projected.isPresent()) {
            Map<String, FileContent> files = new ProjectedFiles(
                            pod, sources, desired -> tokenCache.getToken(pod, desired, now), allocatable)
                    .collectFiles(projected.get());
            if (!files.equals(writtenFilesByVolume.get(volume.getName()))) {
                Mounts.mountTmpfs(Files.createDirectories(volumeDirectory), 0); // secrets never reach the disk
                AtomicWriter.write(volumeDirectory, files, fsGroup(pod), now);
                writtenFilesByVolume.put(volume.getName(), files);
            }
            return new MountSource(volumeDirectory, true);
        }
        if (volume.getEmptyDir() != null) {
            Files.createDirectories(volumeDirectory);
            if ("Memory".equals(volume.getEmptyDir().getMedium())) {
                Quantity size = volume.getEmptyDir().getSizeLimit();
                Mounts.mountTmpfs(
                        volumeDirectory,
                        size == null ? 0 : size.getNumericalAmount().longValue());
            }
            return new MountSource(makeWritable(volumeDirectory, pod), false);
        }
        if (volume.getHostPath() != null) {
            return new MountSource(prepareHostPath(volume.getHostPath()), false);
        }
        if (PvcReference.hasPvc(volume)) {
            PvcMounts.Outcome<MountSource> outcome = pvcMounts.mount(
                    api,
                    pod,
                    PvcReference.of(pod, volume),
                    (found, shared) -> setUpPersistentVolume(pod, volume, found, shared));
            return switch (outcome) {
                case PvcMounts.Mounted<MountSource> mounted -> mounted.result();
                case PvcMounts.Denied<MountSource> denied -> throw new NodeException(denied.message());
            };
        }
        throw new NodeException(
                "this node supports only configMap, secret, downwardAPI, projected, emptyDir, hostPath and PVC volumes");
    }

    /** The volume of a pod that has started, such as before the agent did, is neither refused nor changed. */
    private MountSource setUpPersistentVolume(Pod pod, Volume volume, PersistentVolume persistentVolume, boolean shared)
            throws IOException {
        boolean starting = !PodContainers.hasStarted(pod);
        if (starting) {
            requireSupported(persistentVolume);
        }
        boolean readOnly = volume.getPersistentVolumeClaim() != null
                && Boolean.TRUE.equals(volume.getPersistentVolumeClaim().getReadOnly());
        PersistentVolumeSpec spec = persistentVolume.getSpec();
        if (spec.getHostPath() != null) {
            return new MountSource(prepareHostPath(spec.getHostPath()), readOnly);
        }
        if (spec.getLocal() == null) {
            throw new NodeException("this node supports only hostPath and local PersistentVolumes");
        }
        Path path = prepareLocalPath(Path.of(spec.getLocal().getPath()));
        if (starting && !readOnly) {
            applyFsGroup(pod, persistentVolume, path, shared);
        }
        return new MountSource(path, readOnly);
    }

    private static void requireSupported(PersistentVolume volume) {
        List<String> fields = new ArrayList<>(SupportedFields.findUnsupported("spec", volume.getSpec()));
        if (!volume.getMetadata()
                .getAnnotations()
                .getOrDefault(MOUNT_OPTIONS_ANNOTATION, "")
                .isEmpty()) {
            fields.add(MOUNT_OPTIONS_ANNOTATION);
        }
        if (!fields.isEmpty()) {
            throw new NodeException("the built-in node does not support %s of persistentvolume \"%s\""
                    .formatted(String.join(", ", fields), volume.getMetadata().getName()));
        }
    }

    private Path prepareLocalPath(Path path) throws IOException {
        if (nodeDirectory.persistentVolumesDirectory().equals(path.getParent())) {
            nodeDirectory.createPersistentVolumeOnce(path);
        }
        if (!Files.isDirectory(path)) {
            throw new NodeException("path \"" + path + "\" does not exist or is not a directory");
        }
        return path;
    }

    /** As a kubelet does, leaves a volume alone while another pod uses it, because that pod would lose its access. */
    private void applyFsGroup(Pod pod, PersistentVolume volume, Path path, boolean shared) throws IOException {
        Long group = fsGroup(pod);
        if (group == null) {
            return;
        }
        VolumeOwnership ownership = new VolumeOwnership(group.intValue());
        if (!shared) {
            ownership.apply(path, pod.getSpec().getSecurityContext().getFsGroupChangePolicy());
        } else if (!ownership.owns(path)) {
            String message = "fsGroup %d is not applied to persistentvolume \"%s\", because another pod uses it."
                    .formatted(group, volume.getMetadata().getName());
            events.from("kubelet").warning(pod, "AlreadyMountedVolume", message);
        }
    }

    /** Makes a directory writable for any user of the pod. */
    private static Path makeWritable(Path directory, Pod pod) throws IOException {
        Long group = fsGroup(pod);
        if (group != null) {
            Files.setAttribute(directory, "unix:gid", group.intValue());
        }
        return Files.setAttribute(directory, "unix:mode", group == null ? 0777 : SETGID_BIT | 0777);
    }

    private static Path prepareHostPath(HostPathVolumeSource source) throws IOException {
        Path path = Path.of(source.getPath());
        String type = Objects.requireNonNullElse(source.getType(), "");
        if (!Files.exists(path) && type.equals("DirectoryOrCreate")) {
            Files.createDirectories(path);
        } else if (!Files.exists(path) && type.equals("FileOrCreate")) {
            Files.createFile(path);
        }
        int format = switch (type) {
            case "Directory", "DirectoryOrCreate" -> 004;
            case "File", "FileOrCreate" -> 010;
            case "Socket" -> 014;
            case "CharDevice" -> 002;
            case "BlockDevice" -> 006;
            default -> 0;
        };
        if (format != 0 && !(Files.exists(path) && (int) Files.getAttribute(path, "unix:mode") >> 12 == format)) {
            throw new NodeException("hostPath type check failed: " + path + " is not of type " + type);
        }
        return path;
    }

    private static @Nullable Long fsGroup(Pod pod) {
        return pod.getSpec().getSecurityContext() == null
                ? null
                : pod.getSpec().getSecurityContext().getFsGroup();
    }
}
