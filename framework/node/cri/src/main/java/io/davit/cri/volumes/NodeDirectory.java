package io.davit.cri.volumes;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.linux.NodeException;
import io.davit.operator.cache.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The layout of the agent's directory for pod data. All paths are absolute, as the runtime requires. */
public record NodeDirectory(Path root) {

    /** Returns the directory for a pod's volumes and hosts file. Its name identifies the pod after a restart. */
    public Path podDirectory(PodIdentity owner) {
        return podsDirectory().resolve(owner.directoryName());
    }

    public Path podDirectory(Pod pod) {
        return podDirectory(PodIdentity.of(pod));
    }

    /** Returns the directory for the PersistentVolumes of the {@code local} StorageClass. */
    public Path persistentVolumesDirectory() {
        return root.resolve("volumes");
    }

    /**
     * Creates the directory of a provisioned PV at its first use, and never again, so that lost data does not pass for
     * a new volume.
     */
    void createPersistentVolumeOnce(Path volume) throws IOException {
        Path marker = usageMarker(volume);
        if (!Files.exists(marker)) {
            if (!Files.exists(volume)) {
                Files.setAttribute(Files.createDirectories(volume), "unix:mode", 0777);
            }
            Files.createDirectories(marker);
        } else if (!Files.exists(volume)) {
            throw new NodeException(
                    "the volume's directory %s is gone; restore it, or create it to start without the data"
                            .formatted(volume));
        }
    }

    /** Returns the entry that records that a pod has used a provisioned PV. It is kept apart from the data. */
    public Path usageMarker(Path volume) {
        return root.resolve("used-volumes").resolve(volume.getFileName());
    }

    /** Returns the pods that have a directory. */
    public List<PodIdentity> listPodOwners() {
        if (!Files.isDirectory(podsDirectory())) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(podsDirectory())) {
            return all.map(each -> each.getFileName().toString().split("_"))
                    .filter(parts -> parts.length == 3)
                    .map(parts -> new PodIdentity(new Key(parts[0], parts[1]), parts[2]))
                    .toList();
        } catch (IOException e) {
            throw NodeException.of("cannot list the pods' directories", e);
        }
    }

    private Path podsDirectory() {
        return root.resolve("pods");
    }
}
