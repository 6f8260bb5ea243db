package io.davit.gradle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gradle.api.file.FileCollection;
import org.gradle.api.provider.Provider;
import org.gradle.process.CommandLineArgumentProvider;

/** The generator's settings as {@code NAME=VALUE} arguments, resolved when the task runs. */
final class GeneratorArguments implements CommandLineArgumentProvider {

    private final Provider<Map<String, String>> settings;
    private final Map<String, FileCollection> pathSettings;

    GeneratorArguments(Provider<Map<String, String>> settings, Map<String, FileCollection> pathSettings) {
        this.settings = settings;
        this.pathSettings = pathSettings;
    }

    @Override
    public Iterable<String> asArguments() {
        List<String> arguments = new ArrayList<>();
        settings.get().forEach((name, value) -> {
            if (!value.isEmpty()) {
                arguments.add(name + "=" + value);
            }
        });
        pathSettings.forEach((name, files) -> arguments.add(name + "=" + files.getAsPath()));
        return arguments;
    }
}
