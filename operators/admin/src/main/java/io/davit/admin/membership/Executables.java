package io.davit.admin.membership;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Locates the executables that a cluster member needs. */
public final class Executables {

    private static final String SEARCH_PATH = System.getenv().getOrDefault("PATH", "");

    private Executables() {}

    /**
     * Returns the path of the etcd executable.
     *
     * @param configured the path given by the user; null to search the PATH
     * @throws ClusterException if it is not found; the message explains how to install it
     */
    public static Path findEtcd(@Nullable Path configured) {
        if (configured != null) {
            if (!Files.isExecutable(configured) || Files.isDirectory(configured)) {
                throw new ClusterException("--etcd-program: " + configured + " is not an executable file");
            }
            return configured.toAbsolutePath();
        }
        return find("etcd", SEARCH_PATH)
                .orElseThrow(() ->
                        new ClusterException("a cluster needs etcd, which is not on the PATH: install it with apt-get"
                                + " install etcd-server (Debian, Ubuntu) or brew install etcd (macOS), or download it from"
                                + " https://github.com/etcd-io/etcd/releases and specify it with --etcd-program"));
    }

    /** Searches the PATH for an executable. */
    public static Optional<Path> find(String name) {
        return find(name, SEARCH_PATH);
    }

    static Optional<Path> find(String name, String path) {
        return Stream.of(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
                .findFirst();
    }
}
