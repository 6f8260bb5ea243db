package io.davit.app.cli;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.Kubeconfigs;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a cluster and a user, shared by all commands that call a server. */
public final class KubeconfigOption {

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig file (default: $KUBECONFIG, else .davit/kubeconfig, else ~/.kube/config).")
    private @Nullable Path file;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubeconfig context (default: the current context).")
    private @Nullable String context;

    @Option(names = "--as", paramLabel = "USER", description = "The user to impersonate.")
    private @Nullable String impersonatedUser;

    /** Returns these options, completed by those that were given before the subcommand. */
    public KubeconfigOption withDefaultsFrom(KubeconfigOption parent) {
        KubeconfigOption merged = new KubeconfigOption();
        merged.file = file == null ? parent.file : file;
        merged.context = context == null ? parent.context : context;
        merged.impersonatedUser = impersonatedUser == null ? parent.impersonatedUser : impersonatedUser;
        return merged;
    }

    /** Returns these options with another default for {@code --kubeconfig}. */
    public KubeconfigOption withDefaultFile(Path defaultFile) {
        KubeconfigOption defaults = new KubeconfigOption();
        defaults.file = defaultFile;
        return withDefaultsFrom(defaults);
    }

    public ClientConfig clientConfig() {
        return clientConfig(System.getenv());
    }

    public ClientConfig clientConfig(Map<String, String> environment) {
        return Kubeconfigs.loadForUser(
                resolveFiles(environment, DefaultPaths.DATA_DIRECTORY),
                context,
                Objects.requireNonNullElse(impersonatedUser, ""),
                Clock.systemUTC());
    }

    /** For commands that obtain their own credentials. */
    public ClientConfig clientConfigWithoutCredentials() {
        return Kubeconfigs.loadWithoutCredentials(
                resolveFiles(System.getenv(), DefaultPaths.DATA_DIRECTORY),
                context,
                Objects.requireNonNullElse(impersonatedUser, ""));
    }

    /** For commands that write: also names the cluster, which the command line may not show. */
    public ClientConfig loadConfigAndPrintCluster(PrintWriter err) {
        ClientConfig config = clientConfig();
        err.println("Using the cluster " + config.server() + " (context "
                + Objects.requireNonNull(config.kubeconfigSource()).context().name() + ")");
        err.flush();
        return config;
    }

    /**
     * Returns the specified file, else those of {@code KUBECONFIG}, else the one written by {@code davit up}, else
     * kubectl's. A data directory without a readable kubeconfig is an error, not a reason to use another cluster.
     */
    List<Path> resolveFiles(Map<String, String> environment, Path data) {
        if (file != null) {
            return List.of(file);
        }
        List<Path> paths = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
                .filter(each -> !each.isEmpty())
                .map(Path::of)
                .toList();
        if (!paths.isEmpty()) {
            return paths;
        }
        String home = environment.getOrDefault("HOME", environment.getOrDefault("USERPROFILE", ""));
        Path kubectlConfig = Path.of(home, ".kube", "config");
        boolean fallsBack = !home.isEmpty() && Files.notExists(data) && Files.exists(kubectlConfig);
        return List.of(fallsBack ? kubectlConfig : data.resolve("kubeconfig"));
    }
}
