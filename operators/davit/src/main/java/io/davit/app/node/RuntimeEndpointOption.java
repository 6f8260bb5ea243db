package io.davit.app.node;

import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --container-runtime-endpoint} option, shared by all commands that call containerd. */
@OptionGroup(Heading.NODES)
final class RuntimeEndpointOption {

    @Option(
            names = "--container-runtime-endpoint",
            paramLabel = "SOCKET",
            description =
                    "The containerd socket (default: $CONTAINER_RUNTIME_ENDPOINT, else /run/containerd/containerd.sock).")
    private @Nullable String endpoint;

    Path socketPath() {
        String configured = endpoint != null
                ? endpoint
                : System.getenv().getOrDefault("CONTAINER_RUNTIME_ENDPOINT", "/run/containerd/containerd.sock");
        String path = configured.replaceFirst("^unix://", "");
        if (path.isEmpty() || path.contains("://")) {
            throw new CommandException(
                    "--container-runtime-endpoint must be the path of a socket, with or without unix://, not \""
                            + configured + "\"");
        }
        return Path.of(path).toAbsolutePath();
    }
}
