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
public record Jvm(Path javaHome) {

    private static final Duration PROCESS_TIMEOUT = Duration.ofMinutes(15);
    private static final int MAX_REPORTED_OUTPUT_LINES = 60;

    public static Jvm current() {
        return new Jvm(Path.of(System.getProperty("java.home")));
    }

    /** Returns the command for a short-lived process. */
    public ProcessBuilder command(String... arguments) {
        ProcessBuilder command = new ProcessBuilder(javaHome.resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1");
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
        String failureMessage = "the training run for the AOT cache failed (davit.aot=false skips it)";
        run(command.directory(directory.toFile()), failureMessage);
        if (Files.notExists(cache)) {
            throw new ImageBuildException(failureMessage + ": the JVM wrote no cache");
        }
    }

    /** Runs a command, and reports the end of its output if it fails. */
    public static void run(ProcessBuilder command, String failureMessage) throws IOException {
        Path log = Files.createTempFile("davit-image", ".log");
        try {
            Process process = command.redirectOutput(log.toFile()).start();
            process.onExit()
                    .completeOnTimeout(process, PROCESS_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            String result = process.isAlive() ? "timed out" : "exit code " + process.exitValue();
            if (process.destroyForcibly().onExit().join().exitValue() != 0) {
                List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("\tat "))
                        .toList();
                throw new ImageBuildException(failureMessage + ": " + result + "\n"
                        + String.join(
                                "\n",
                                lines.subList(Math.max(0, lines.size() - MAX_REPORTED_OUTPUT_LINES), lines.size())));
            }
        } finally {
            Files.delete(log);
        }
    }
}
