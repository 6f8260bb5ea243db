package io.davit.app.cluster;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Programs of this machine that a member needs. */
public final class Programs {

    private static final String PATH = System.getenv().getOrDefault("PATH", "");

    private Programs() {}

    /**
     * Where etcd is installed.
     *
     * @param named by its user; null for the one on the PATH
     * @throws ClusterException when there is none; the message says how to get it
     */
    public static Path etcd(@Nullable Path named) {
        if (named != null) {
            if (!Files.isExecutable(named) || Files.isDirectory(named)) {
                throw new ClusterException("--etcd-program: " + named + " is no program that can be run");
            }
            return named.toAbsolutePath();
        }
        return find("etcd", PATH)
                .orElseThrow(() -> new ClusterException(
                        "there is no etcd on the PATH, which keeps the objects of a cluster: install it with apt-get"
                                + " install etcd-server (Debian, Ubuntu) or brew install etcd (macOS), or take it from"
                                + " https://github.com/etcd-io/etcd/releases and name it with --etcd-program"));
    }

    /** The program of this name on the PATH. */
    public static Optional<Path> find(String name) {
        return find(name, PATH);
    }

    static Optional<Path> find(String name, String path) {
        return Stream.of(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
                .findFirst();
    }
}
