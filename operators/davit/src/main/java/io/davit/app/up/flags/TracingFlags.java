package io.davit.app.up.flags;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.files.TextFiles;
import io.davit.apiserver.tracing.TracingConfiguration;
import io.davit.apiserver.tracing.TracingSettings;
import io.davit.app.cli.CommandException;
import io.davit.app.help.OptionGroup;
import io.davit.app.help.OptionGroup.Heading;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code davit up} option for tracing, named after kube-apiserver's flag. */
@OptionGroup(Heading.OBSERVABILITY)
public final class TracingFlags {

    @Option(
            names = "--tracing-config-file",
            paramLabel = "FILE",
            description = "A TracingConfiguration for exporting traces to an OpenTelemetry collector.")
    private @Nullable Path configFile;

    /** Returns the tracing settings, or null if tracing is disabled. */
    public @Nullable TracingSettings toTracingSettings() {
        Path configuration = configFile;
        if (configuration == null) {
            return null;
        }
        String name = "the tracing configuration";
        try {
            return TracingConfiguration.parse(TextFiles.read(name, configuration));
        } catch (ConfigurationException e) {
            throw new CommandException(name + " " + configuration + " cannot be used: " + e.getMessage(), e);
        }
    }
}
