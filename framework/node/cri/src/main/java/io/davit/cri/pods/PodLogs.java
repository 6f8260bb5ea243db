package io.davit.cri.pods;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.linux.Mounts;
import io.davit.cri.volumes.NodeDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standard locations of container logs, where logging agents look for them.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/logging/#log-location-node">Log locations</a>
 */
final class PodLogs {

    private static final Logger LOG = LoggerFactory.getLogger(PodLogs.class);
    private static final Path POD_LOG_DIRECTORY = Path.of("/var/log/pods");
    private static final Path CONTAINER_LOG_DIRECTORY = Path.of("/var/log/containers");
    private static final int MAX_LINK_NAME_LENGTH = 255 - ".log".length();

    private PodLogs() {}

    static Path podLogDirectory(PodIdentity owner) {
        return POD_LOG_DIRECTORY.resolve(owner.directoryName());
    }

    /** Returns the log of a running container. One that an earlier release started still logs to the pod's directory. */
    static Path locate(NodeDirectory directory, PodIdentity owner, String container, int attempt) {
        Path file = Path.of(container, attempt + ".log");
        Path earlier = directory.podDirectory(owner).resolve("logs").resolve(file);
        return Files.exists(earlier) || Files.exists(new CriLogFile(earlier).rotatedPath())
                ? earlier
                : podLogDirectory(owner).resolve(file);
    }

    /** Links a log from {@code /var/log/containers}. The container runs even if that fails. */
    static void createContainerLogLink(PodIdentity owner, String container, String id, int attempt) {
        String name = "%s_%s_%s-%s".formatted(owner.pod().name(), owner.pod().namespace(), container, id);
        Path link = CONTAINER_LOG_DIRECTORY.resolve(
                name.substring(0, Math.min(name.length(), MAX_LINK_NAME_LENGTH)) + ".log");
        try {
            Files.createDirectories(CONTAINER_LOG_DIRECTORY);
            Files.deleteIfExists(link);
            Files.createSymbolicLink(
                    link, podLogDirectory(owner).resolve(container).resolve(attempt + ".log"));
        } catch (IOException e) {
            LOG.warn("Cannot create {}: {}", link, e.toString());
        }
    }

    /** Removes the log of one container instance. */
    static void remove(Path log) {
        removeLinksTo(log);
        new CriLogFile(log).delete();
    }

    /** Removes all logs of a pod. */
    static void removeAll(PodIdentity owner) throws IOException {
        removeLinksTo(podLogDirectory(owner));
        Mounts.unmountAndDelete(podLogDirectory(owner));
    }

    private static void removeLinksTo(Path target) {
        for (File link :
                Objects.requireNonNullElse(CONTAINER_LOG_DIRECTORY.toFile().listFiles(), new File[0])) {
            try {
                if (Files.readSymbolicLink(link.toPath()).startsWith(target)) {
                    Files.delete(link.toPath());
                }
            } catch (IOException e) {
                LOG.trace("{} is not a link, or was removed with another pod", link);
            }
        }
    }
}
