package io.davit.image;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A Java runtime that runs on this machine. */
public record Jvm(Path home) {

    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final int REPORTED_LINES = 60;

    public static Jvm current() {
        return new Jvm(Path.of(System.getProperty("java.home")));
    }

    /** Returns the command for a short-lived process. */
    public ProcessBuilder command(String... arguments) {
        ProcessBuilder command = new ProcessBuilder(home.resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1");
        command.command().addAll(List.of(arguments));
        return command.redirectErrorStream(true);
    }

    /** Extracts a Spring Boot executable jar to a plain jar with a {@code lib} directory next to it. */
    public void extractJar(Path executable, Path jar) throws IOException {
        run(
                command(
                        "-Djarmode=tools",
                        "-jar",
                        executable.toString(),
                        "extract",
                        "--destination",
                        String.valueOf(jar.getParent()),
                        "--application-filename",
                        String.valueOf(jar.getFileName())),
                "cannot extract " + executable);
    }

    /**
     * Runs an application in its directory to create an AOT cache, without the developer's environment variables and
     * home directory, which may select a cluster or change JVM flags.
     */
    public void trainAotCache(Path directory, Path cache, Map<String, String> environment, List<String> arguments)
            throws IOException {
        Files.createDirectories(cache.getParent());
        ProcessBuilder command = command(
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTRecordTraining",
                // Cached adapters are machine code for this CPU, which would crash the JVM on one with fewer features.
                "-XX:-AOTAdapterCaching",
                "-XX:AOTCacheOutput=" + cache,
                "-Xlog:aot=error",
                "-Duser.home=" + directory);
        command.command().addAll(arguments);
        command.environment().clear();
        command.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8"));
        command.environment().putAll(environment);
        String failure = "the training run for the AOT cache failed (davit.aot=false skips it)";
        run(command.directory(directory.toFile()), failure);
        if (Files.notExists(cache)) {
            throw new ImageBuildException(failure + ": the JVM wrote no cache");
        }
    }

    /** Runs a command, and reports the end of its output if it fails. */
    public static void run(ProcessBuilder command, String failure) throws IOException {
        Path log = Files.createTempFile("davit-image", ".log");
        try {
            Process process = command.redirectOutput(log.toFile()).start();
            process.onExit()
                    .completeOnTimeout(process, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            String result = process.isAlive() ? "timed out" : "exit code " + process.exitValue();
            if (process.destroyForcibly().onExit().join().exitValue() != 0) {
                List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("\tat "))
                        .toList();
                throw new ImageBuildException(failure + ": " + result + "\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size())));
            }
        } finally {
            Files.delete(log);
        }
    }
}
