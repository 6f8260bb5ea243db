package io.davit.app;

import io.davit.app.client.Access;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --kubeconfig}, for every command that asks a server. */
final class KubeconfigOption {

    private static final Path OF_UP = Path.of(".davit", "kubeconfig");

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "How to reach the server (default: $KUBECONFIG, else .davit/kubeconfig).")
    private @Nullable Path file;

    boolean isGiven() {
        return file != null;
    }

    Access access() {
        return access(System.getenv());
    }

    /** Of the file that was named, else the one that kubectl would use, else that of {@code davit up}. */
    Access access(Map<String, String> environment) {
        if (file != null) {
            return Access.read(file);
        }
        String named = environment.getOrDefault("KUBECONFIG", "");
        return Access.read(named.isEmpty() ? OF_UP : Path.of(named.split(File.pathSeparator, 2)[0]));
    }
}
