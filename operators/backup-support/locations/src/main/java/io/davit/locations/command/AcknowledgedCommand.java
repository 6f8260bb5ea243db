package io.davit.locations.command;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.locations.ConnectionLostException;
import io.davit.locations.command.RunningCommand.StderrInterpreter;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * An exec session whose output is guaranteed to be complete.
 *
 * <p>When a command exits, Kubernetes can drop the output that is still in transit, and report success regardless of the
 * exit code. So a shell runs the command, appends a trailer with the exit code, and exits only after the reader has
 * acknowledged that trailer.
 *
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/124571">kubectl exec truncates stdout</a>
 */
public final class AcknowledgedCommand implements AutoCloseable {

    /** Added to the exit code in the trailer, so that it always has three digits. */
    private static final int EXIT_CODE_OFFSET = 100;

    private static final int EXIT_CODE_LENGTH = 3;

    private final RunningCommand runningCommand;
    private final InputStream output;

    private AcknowledgedCommand(RunningCommand runningCommand, String marker) {
        this.runningCommand = runningCommand;
        this.output = new TrailerInputStream(
                runningCommand.output(), marker.getBytes(US_ASCII), EXIT_CODE_LENGTH, new TrailerListener());
    }

    /**
     * Returns whether the container has the {@code sh} that this class requires.
     *
     * @throws IOException if the connection is lost, which says nothing about the container
     */
    public static boolean isSupported(KubernetesClient client, PodContainer container) throws IOException {
        try (RunningCommand probe = RunningCommand.start(client, container, List.of("sh", "-c", "exit 0"), false)) {
            try {
                probe.awaitSuccess();
                return true;
            } catch (IOException e) {
                if (e instanceof InterruptedIOException || !probe.hasExitStatus()) {
                    throw e;
                }
                return false;
            }
        }
    }

    public static AcknowledgedCommand start(KubernetesClient client, PodContainer container, List<String> command)
            throws IOException {
        return start(client, container, command, StderrInterpreter.NONE);
    }

    static AcknowledgedCommand start(
            KubernetesClient client, PodContainer container, List<String> command, StderrInterpreter stderrInterpreter)
            throws IOException {
        String marker = "davit-" + UUID.randomUUID();
        return new AcknowledgedCommand(
                RunningCommand.start(
                        client, container, command, withExitCodeTrailer(command, marker), true, stderrInterpreter),
                marker);
    }

    /** Uses only syntax that simulated containers support too. {@code exec} prefers a program to a shell builtin. */
    static List<String> withExitCodeTrailer(List<String> command, String marker) {
        return List.of(
                "sh",
                "-c",
                "%s < /dev/null; code=$?; printf %s$((%d + $code)); read -r _; exit $code"
                        .formatted(inChildShell(command), marker, EXIT_CODE_OFFSET));
    }

    /**
     * Starts a command that reads its standard input, in a shell that keeps the standard output open:
     * containerd ends the input as soon as the output is closed, as by {@code sh -c 'cat > file'}.
     */
    public static RunningCommand startWithInput(KubernetesClient client, PodContainer container, List<String> command)
            throws IOException {
        List<String> invocation = List.of("sh", "-c", inChildShell(command) + "; exit $?");
        return RunningCommand.start(client, container, command, invocation, true, StderrInterpreter.NONE);
    }

    private static String inChildShell(List<String> command) {
        return "sh -c "
                + quote(command.stream().map(AcknowledgedCommand::quote).collect(Collectors.joining(" ", "exec ", "")));
    }

    public static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the standard output. At its end, the stream throws unless it is complete and the command succeeded. */
    public InputStream output() {
        return output;
    }

    @Override
    public void close() {
        runningCommand.close();
    }

    private final class TrailerListener implements TrailerInputStream.Listener {

        private String exitCode = "";

        @Override
        public void onTrailer(byte[] value) throws IOException {
            exitCode = new String(value, US_ASCII);
            runningCommand.send(new byte[] {'\n'});
        }

        @Override
        public void onEnd() throws IOException {
            if (!exitCode.equals(Integer.toString(EXIT_CODE_OFFSET + runningCommand.exitCode()))) {
                throw new ConnectionLostException(
                        runningCommand.name() + ": the connection closed before the output was complete", null);
            }
        }
    }
}
