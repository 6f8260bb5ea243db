package io.davit.app.cli;

import io.davit.app.client.ClientConfig;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --kubeconfig} option, shared by all commands that call a server. */
public final class KubeconfigOption {

    private static final Path OF_UP = Path.of(".davit", "kubeconfig");

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig file (default: $KUBECONFIG, else .davit/kubeconfig).")
    private @Nullable Path file;

    public boolean isGiven() {
        return file != null;
    }

    public ClientConfig access() {
        return access(System.getenv());
    }

    public ClientConfig access(Map<String, String> environment) {
        return ClientConfig.readAsKubectl(file(environment));
    }

    /** Returns the specified file, else the one that kubectl would use, else the one written by {@code davit up}. */
    public Path file(Map<String, String> environment) {
        if (file != null) {
            return file;
        }
        String named = environment.getOrDefault("KUBECONFIG", "");
        return named.isEmpty() ? OF_UP : Path.of(named.split(File.pathSeparator, 2)[0]);
    }
}
