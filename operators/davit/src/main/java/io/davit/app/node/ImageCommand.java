package io.davit.app.node;

import io.davit.app.cli.CommandException;
import io.davit.app.cli.Logging;
import io.davit.cri.ImageArchive;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit image}: manages images in this machine's container runtime. */
@Command(
        name = "image",
        description = "Loads container images into this machine's runtime.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "load")
public final class ImageCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: load");
    }

    @Command(
            name = "load",
            description = "Imports images from an archive into containerd. Requires root.",
            mixinStandardHelpOptions = true)
    void load(
            @Parameters(
                            paramLabel = "FILE",
                            arity = "1..*",
                            description =
                                    "A docker save or OCI layout tar archive, optionally gzipped, or an OCI layout directory.")
                    List<Path> files,
            @Option(
                            names = "--name",
                            paramLabel = "IMAGE",
                            description = "The name to give the image (default: the name in the archive).",
                            defaultValue = "")
                    String name,
            @Mixin RuntimeEndpointOption endpoint) {
        Logging.setVerbosity(0);
        if (!name.isEmpty() && files.size() > 1) {
            throw new CommandException("--name requires exactly one file, not " + files.size());
        }
        if (!name.isEmpty() && !name.matches("([\\w.-]+(:\\d+)?/)?[a-z0-9][a-z0-9._/-]*(:\\w[\\w.-]{0,127})?")) {
            throw new CommandException(
                    "--name must be a lowercase image name, such as shop/web:1.2, not \"" + name + "\"");
        }
        PrintWriter out = spec.commandLine().getOut();
        for (Path file : files) {
            for (String loaded : new ImageArchive(endpoint.socketPath()).load(file, name)) {
                out.println("Loaded image: " + loaded
                        + (loaded.endsWith(":latest")
                                ? " (pods need imagePullPolicy: IfNotPresent for the tag latest)"
                                : ""));
                out.flush();
            }
        }
    }
}
