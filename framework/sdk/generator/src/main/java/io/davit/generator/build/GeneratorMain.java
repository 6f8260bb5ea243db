package io.davit.generator.build;

import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the generator in a JVM of its own, for build tools that run on an older JDK than the project does. */
public final class GeneratorMain {

    private GeneratorMain() {}

    /**
     * @param arguments each {@code NAME=VALUE}: the settings of {@link Generation#run}, and {@code strict=true} to fail on a breaking CRD change
     */
    public static void main(String[] arguments) {
        Map<String, String> settings = new HashMap<>();
        for (String argument : arguments) {
            String[] setting = argument.split("=", 2);
            settings.put(setting[0], setting.length == 2 ? setting[1] : "");
        }
        System.exit(run(settings) ? 0 : 1);
    }

    private static boolean run(Map<String, String> settings) {
        boolean update = Boolean.parseBoolean(settings.get("update"));
        boolean fails = Boolean.parseBoolean(settings.remove("strict")) && !update;
        try {
            List<String> changes = Generation.run(settings, warning -> print("warning", warning));
            changes.forEach(change -> print(fails ? "error" : "warning", change));
            if (!changes.isEmpty() && !update) {
                print("note", "the property davit.baseline.update accepts these changes since the last release");
            }
            return changes.isEmpty() || !fails;
        } catch (IllegalArgumentException | UncheckedIOException e) {
            String.valueOf(e.getMessage()).lines().forEach(line -> print("error", line));
        } catch (LinkageError | TypeNotPresentException e) {
            print("error", "cannot read the classes because a dependency is missing: " + e);
        }
        return false;
    }

    private static void print(String level, String message) {
        System.err.println(level + ": " + message);
    }
}
