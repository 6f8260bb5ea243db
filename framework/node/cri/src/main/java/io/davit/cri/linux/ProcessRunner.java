package io.davit.cri.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.ProcessResult;

/** Runs external programs, never through a shell. */
public final class ProcessRunner {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private ProcessRunner() {}

    /** Finds a program on the PATH or in the sbin directories, which sudo and cron may omit. */
    public static Optional<Path> findExecutable(String name) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "") + ":/usr/local/sbin:/usr/sbin:/sbin";
        return Stream.of(path.split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Runs a program and returns its output.
     *
     * @throws NodeException with the output if the program fails
     */
    public static String run(String... command) {
        return run(InputStream.nullInputStream(), List.of(command));
    }

    /** Runs a program with a string as standard input. */
    public static String runWithInput(String input, String... command) {
        return run(new ByteArrayInputStream(input.getBytes(UTF_8)), List.of(command));
    }

    /** Runs a program with a stream as standard input. */
    public static String run(InputStream input, List<String> command) {
        try {
            ProcessResult result = new ProcessExecutor(resolve(command))
                    .redirectInput(input)
                    .readOutput(true)
                    .timeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .stopper(Process::destroyForcibly)
                    .execute();
            if (result.getExitValue() != 0) {
                throw new NodeException(
                        command.getFirst() + " failed: " + result.outputUTF8().strip());
            }
            return result.outputUTF8();
        } catch (IOException e) {
            throw NodeException.of("cannot run " + command.getFirst(), e);
        } catch (TimeoutException e) {
            throw new NodeException(command.getFirst() + " did not finish in " + TIMEOUT.toMinutes() + " minutes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException(command.getFirst() + " was interrupted", e);
        }
    }

    /** Starts a program and returns its standard output as a stream. */
    public static InputStream startAndStreamOutput(String... command) {
        try {
            return new ProcessBuilder(resolve(List.of(command)))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .getInputStream();
        } catch (IOException e) {
            throw NodeException.of("cannot run " + command[0], e);
        }
    }

    private static List<String> resolve(List<String> command) {
        List<String> resolved = new ArrayList<>(command);
        String name = command.getFirst();
        resolved.set(
                0,
                findExecutable(name)
                        .orElseThrow(() -> new NodeException("the program " + name + " is not installed"))
                        .toString());
        return resolved;
    }
}
