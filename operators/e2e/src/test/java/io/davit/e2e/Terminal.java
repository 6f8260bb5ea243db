package io.davit.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Runs commands one after the other; directory and variables stay, as in a terminal. */
public final class Terminal {

    private static final int TIMEOUT_MINUTES = 10;

    private final Map<String, String> environment;
    private Path directory;

    Terminal(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = new HashMap<>(environment);
    }

    /** Another one, in the same place. */
    public Terminal duplicate() {
        return new Terminal(directory, environment);
    }

    public Path directory() {
        return directory;
    }

    public String getEnv(String name) {
        return Objects.requireNonNull(environment.get(name));
    }

    /** Quotes a word for the shell. */
    public static String quote(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }

    /** Runs a command, which must succeed, and returns its output. */
    public String run(String command) throws IOException, InterruptedException {
        if (command.startsWith("cd ")) {
            directory = directory.resolve(command.substring("cd ".length())).normalize();
            return "";
        }
        if (command.startsWith("export ")) {
            String[] variable = command.substring("export ".length()).split("=", 2);
            environment.put(variable[0], variable[1]);
            return "";
        }
        try (RunningCommand started = start(command)) {
            started.awaitExit(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            return Files.readString(started.outputFile());
        }
    }

    /** Runs it until it is closed. */
    public RunningCommand start(String command) throws IOException {
        Path output = Files.createTempFile("davit-", ".log");
        ProcessBuilder process = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        process.environment().clear();
        process.environment().putAll(environment);
        return new RunningCommand(command, process.start(), output);
    }
}
