package io.davit.node.simulation;

import io.fabric8.kubernetes.api.model.Container;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The process that a container is there for. */
final class MainProcess {

    /** Images whose own command is a shell. */
    private static final Set<String> WITH_SHELL =
            Set.of("busybox", "alpine", "debian", "ubuntu", "bash", "fedora", "centos", "netshoot", "curl");

    private MainProcess() {}

    /** Its command; empty for the server that an image brings. */
    static List<String> of(Container container) {
        List<String> words = new ArrayList<>(container.getCommand());
        words.addAll(container.getArgs());
        String image = container.getImage().replaceAll(".*/", "").replaceAll("[:@].*", "");
        return words.isEmpty() && WITH_SHELL.contains(image) ? List.of("sh") : words;
    }

    /** Whether it waits for somebody who types. */
    static boolean isInteractive(Container container) {
        return Boolean.TRUE.equals(container.getStdin());
    }
}
