package io.davit.kubelet.simulation;

import io.fabric8.kubernetes.api.model.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Determines the main process of a simulated container. */
final class MainProcess {

    /** Images whose default command is a shell. */
    private static final Set<String> SHELL_IMAGES =
            Set.of("busybox", "alpine", "debian", "ubuntu", "bash", "fedora", "centos", "netshoot", "curl");

    private MainProcess() {}

    /** Returns the container's command; empty if it runs the image's default server. */
    static List<String> resolveCommand(Container container) {
        List<String> words = new ArrayList<>(container.getCommand());
        words.addAll(container.getArgs());
        String image = container.getImage().replaceAll(".*/", "").replaceAll("[:@].*", "");
        return words.isEmpty() && SHELL_IMAGES.contains(image) ? List.of("sh") : words;
    }

    /** Returns whether the process waits for interactive input. */
    static boolean isInteractive(Container container) {
        return Boolean.TRUE.equals(container.getStdin());
    }
}
