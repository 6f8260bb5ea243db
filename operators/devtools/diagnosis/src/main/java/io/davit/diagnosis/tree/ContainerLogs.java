package io.davit.diagnosis.tree;

import io.davit.operator.runtime.api.ObjectSource;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the end of a container's log. */
public final class ContainerLogs {

    private static final int MAX_BYTES = 256 << 10;

    private ContainerLogs() {}

    /** Returns the last lines of the container's most recent terminated run, or none if they cannot be read. */
    public static List<String> ofLastTermination(
            ObjectSource.Server server, Pod pod, ContainerStatus container, int lines) {
        String path = "/api/v1/namespaces/%s/pods/%s/log?tailLines=%d&container=%s&previous=%s"
                .formatted(
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getName(),
                        lines,
                        container.getName(),
                        container.getState().getRunning() != null);
        try (InputStream log = server.read(path)) {
            return new String(log.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException | RuntimeException e) {
            return List.of();
        }
    }
}
