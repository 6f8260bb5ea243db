package io.davit.containers.volumes;

import io.davit.containers.cri.Cri.Owner;
import io.davit.containers.linux.NodeException;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Where the agent keeps what belongs to pods. All paths are absolute, as the runtime needs them. */
public record NodeDirectory(Path root) {

    /** Of a pod: its volumes, logs and hosts file. The name tells whose it is after a restart. */
    public Path of(Owner owner) {
        return pods().resolve(owner.pod().namespace() + "_" + owner.pod().name() + "_" + owner.uid());
    }

    public Path of(Pod pod) {
        return of(Owner.of(pod));
    }

    /** Holds the PersistentVolumes of the StorageClass {@code local}. */
    public Path persistentVolumes() {
        return root.resolve("volumes");
    }

    /** The pods that have a directory. */
    public List<Owner> owners() {
        if (!Files.isDirectory(pods())) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(pods())) {
            return all.map(each -> each.getFileName().toString().split("_"))
                    .filter(parts -> parts.length == 3)
                    .map(parts -> new Owner(new Key(parts[0], parts[1]), parts[2]))
                    .toList();
        } catch (IOException e) {
            throw NodeException.of("cannot list the pods' directories", e);
        }
    }

    private Path pods() {
        return root.resolve("pods");
    }
}
