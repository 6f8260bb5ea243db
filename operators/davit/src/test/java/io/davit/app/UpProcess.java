package io.davit.app;

import io.davit.admin.membership.JoinCredentials;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code davit up} in a process of its own. */
final class UpProcess {

    private static final String JOIN_COMMAND_PREFIX = "./davit up ";
    private static final String CONSOLE_URL_PREFIX = "The console is at ";
    private static final String CERTIFICATE_KEY_PREFIX = JoinCredentials.CERTIFICATE_KEY_ENV_VAR + "=";

    private final Process process;
    private final StringBuilder output = new StringBuilder();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<String> consoleUrlFuture = new CompletableFuture<>();
    private final CompletableFuture<List<String>> joinArguments = new CompletableFuture<>();

    private UpProcess(Process process) {
        this.process = process;
    }

    /** @param extraArguments flags, and the key of an invitation as a shell takes it */
    static UpProcess start(Path data, String... extraArguments) throws IOException {
        return start(
                List.of("-Xmx300m"), data, List.of("--nodes=0", "--controllers=namespace-controller"), extraArguments);
    }

    static UpProcess start(List<String> jvmFlags, Path data, List<String> flags, String... extraArguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Davit.class.getName(),
                "up",
                "--data=" + data));
        command.addAll(2, jvmFlags);
        command.addAll(flags);
        if (flags.stream().noneMatch(flag -> flag.startsWith("--port="))) {
            command.add("--port=0");
        }
        String program = System.getProperty("davit.etcd");
        if (program != null) {
            command.add("--etcd-program=" + program);
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        for (String word : extraArguments) {
            if (word.startsWith(CERTIFICATE_KEY_PREFIX)) {
                builder.environment()
                        .put(JoinCredentials.CERTIFICATE_KEY_ENV_VAR, word.substring(CERTIFICATE_KEY_PREFIX.length()));
            } else {
                command.add(word);
            }
        }
        UpProcess up = new UpProcess(builder.start());
        // a virtual thread would occupy its carrier while it reads a pipe
        Thread.ofPlatform().daemon().start(up::readOutput);
        return up;
    }

    private void readOutput() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                synchronized (output) {
                    output.append(line).append('\n');
                }
                if (line.startsWith("export KUBECONFIG=")) {
                    ready.complete(null);
                }
                if (line.startsWith(CONSOLE_URL_PREFIX)) {
                    consoleUrlFuture.complete(line.substring(CONSOLE_URL_PREFIX.length()));
                }
                if (line.contains(JOIN_COMMAND_PREFIX)) {
                    joinArguments.complete(parseJoinArguments(line));
                }
            }
        } catch (IOException closed) {
            // told below
        }
        synchronized (output) {
            ready.completeExceptionally(new IllegalStateException("davit up has ended:\n" + output));
        }
    }

    String output() {
        synchronized (output) {
            return output.toString();
        }
    }

    void awaitReady() {
        ready.orTimeout(2, TimeUnit.MINUTES).join();
    }

    /** The address of its console, once it is ready. */
    String consoleUrl() {
        awaitReady();
        return consoleUrlFuture.orTimeout(20, TimeUnit.SECONDS).join();
    }

    /** The key and the flags of the printed line that another one joins by, but the flags for this test. */
    List<String> joinArguments() {
        return joinArguments.orTimeout(20, TimeUnit.SECONDS).join();
    }

    static List<String> parseJoinArguments(String text) {
        String line = text.lines()
                .filter(each -> each.contains(JOIN_COMMAND_PREFIX))
                .findFirst()
                .orElseThrow();
        String words = line.substring(0, line.indexOf(" --data")).replace(JOIN_COMMAND_PREFIX, "");
        return List.of(words.strip().split(" "));
    }

    /** As Ctrl-C does. */
    void stop() {
        process.destroy();
        process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
