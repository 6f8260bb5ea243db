package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.linux.NodeException;
import io.davit.cri.linux.ProcessRunner;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.eviction.EphemeralStorage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures the ephemeral storage of pods. An instance serves one round of measurements. */
public final class DiskUsage {

    private final NodeContext nodeContext;
    private final Predicate<Path> pathFilter;
    private final Map<String, Long> writableLayerBytes;

    private DiskUsage(NodeContext nodeContext, Predicate<Path> pathFilter) {
        this.nodeContext = nodeContext;
        this.pathFilter = pathFilter;
        this.writableLayerBytes = pathFilter.test(nodeContext.cri().imageFsMountPoint())
                ? nodeContext.cri().writableLayerBytes()
                : Map.of();
    }

    public static DiskUsage forAllFilesystems(NodeContext nodeContext) {
        return new DiskUsage(nodeContext, Files::exists);
    }

    /** Counts only what an eviction would free on the filesystem of the node's directory. */
    public static DiskUsage forNodeFilesystem(NodeContext nodeContext) {
        Optional<Object> nodeDevice = findDeviceId(nodeContext.settings().directory());
        return new DiskUsage(nodeContext, path -> findDeviceId(path).equals(nodeDevice));
    }

    public EphemeralStorage measure(Pod pod) {
        Map<String, Long> containers = measureDirectoryBytes(
                PodLogs.podLogDirectory(PodIdentity.of(pod)),
                PodContainers.initAndAppContainers(pod).map(Container::getName));
        PodContainers.initAndAppContainers(pod)
                .flatMap(container -> PodContainers.findStatus(pod, container.getName()).stream())
                .filter(status -> status.getContainerID() != null)
                .forEach(status -> containers.merge(
                        status.getName(),
                        writableLayerBytes.getOrDefault(CriRuntime.stripRuntimePrefix(status.getContainerID()), 0L),
                        Long::sum));
        Stream<String> volumes = pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getEmptyDir() != null
                        && !"Memory".equals(volume.getEmptyDir().getMedium()))
                .map(Volume::getName);
        return new EphemeralStorage(
                containers,
                measureDirectoryBytes(nodeContext.directory().podDirectory(pod).resolve("volumes"), volumes));
    }

    /**
     * Uses {@code du}, because Java cannot read the allocated size of a sparse file. Files that vanish meanwhile are
     * skipped.
     */
    private Map<String, Long> measureDirectoryBytes(Path parent, Stream<String> names) {
        List<String> paths = names.map(parent::resolve)
                .filter(pathFilter)
                .map(Path::toString)
                .toList();
        Map<String, Long> sizes = new HashMap<>();
        if (!paths.isEmpty()) {
            try (InputStream output = ProcessRunner.startAndStreamOutput(
                    Stream.concat(Stream.of("du", "-skx"), paths.stream()).toArray(String[]::new))) {
                new String(output.readAllBytes(), UTF_8)
                        .lines()
                        .forEach(line -> sizes.put(
                                line.substring(line.lastIndexOf('/') + 1),
                                1024 * Long.parseLong(line.substring(0, line.indexOf('\t')))));
            } catch (IOException e) {
                throw NodeException.of("cannot measure " + parent, e);
            }
        }
        return sizes;
    }

    private static Optional<Object> findDeviceId(Path path) {
        try {
            return Optional.of(Files.getAttribute(path, "unix:dev"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
