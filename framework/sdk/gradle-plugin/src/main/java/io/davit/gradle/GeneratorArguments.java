package io.davit.gradle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gradle.api.file.FileCollection;
import org.gradle.api.provider.Provider;
import org.gradle.process.CommandLineArgumentProvider;

/** The generator's settings as {@code NAME=VALUE} arguments, resolved when the task runs. */
final class GeneratorArguments implements CommandLineArgumentProvider {

    private final Provider<Map<String, String>> values;
    private final Map<String, FileCollection> paths;

    GeneratorArguments(Provider<Map<String, String>> values, Map<String, FileCollection> paths) {
        this.values = values;
        this.paths = paths;
    }

    @Override
    public Iterable<String> asArguments() {
        List<String> arguments = new ArrayList<>();
        values.get().forEach((name, value) -> {
            if (!value.isEmpty()) {
                arguments.add(name + "=" + value);
            }
        });
        paths.forEach((name, files) -> arguments.add(name + "=" + files.getAsPath()));
        return arguments;
    }
}
