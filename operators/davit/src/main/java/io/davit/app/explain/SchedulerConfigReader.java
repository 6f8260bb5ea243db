package io.davit.app.explain;

import io.davit.apiserver.files.TextFiles;
import io.davit.app.cli.CommandException;
import io.davit.scheduler.configuration.ConfigurationException;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import java.nio.file.Path;

/** Reads a KubeSchedulerConfiguration file. */
public final class SchedulerConfigReader {

    private SchedulerConfigReader() {}

    public static SchedulerConfiguration read(Path file) {
        String text = TextFiles.read("the scheduler's configuration", file);
        if (text.lines().map(String::strip).allMatch(line -> line.isEmpty() || line.startsWith("#"))) {
            throw new CommandException("--scheduler-config " + file + ": the file is empty");
        }
        try {
            return SchedulerConfiguration.read(text);
        } catch (ConfigurationException e) {
            throw new CommandException("--scheduler-config " + file + ": " + e.getMessage(), e);
        }
    }
}
