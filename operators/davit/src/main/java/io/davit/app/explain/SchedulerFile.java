package io.davit.app.explain;

import io.davit.apiserver.files.SavedText;
import io.davit.app.cli.Problem;
import io.davit.scheduler.configuration.ConfigurationException;
import io.davit.scheduler.configuration.SchedulerConfiguration;
import java.nio.file.Path;

/** Reads a KubeSchedulerConfiguration file. */
public final class SchedulerFile {

    private SchedulerFile() {}

    public static SchedulerConfiguration read(Path file) {
        String text = SavedText.read("the scheduler's configuration", file);
        if (text.lines().map(String::strip).allMatch(line -> line.isEmpty() || line.startsWith("#"))) {
            throw new Problem("--scheduler-config " + file + ": the file is empty");
        }
        try {
            return SchedulerConfiguration.read(text);
        } catch (ConfigurationException e) {
            throw new Problem("--scheduler-config " + file + ": " + e.getMessage(), e);
        }
    }
}
