package io.davit.locations.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.locations.ConnectionLostException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An exec session: a command that runs in a container until it exits or the session is closed.
 *
 * <p>The first byte of each message is its channel: 0 to 2 for the standard streams, 3 for the exit status, and 255 to
 * close the channel given in the next byte. The fabric8 client uses an older protocol version, which cannot close
 * stdin.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/">WebSockets of the API server</a>
 */
public final class RunningCommand implements AutoCloseable {

    private static final String WEBSOCKET_SUBPROTOCOL = "v5.channel.k8s.io";
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int CHUNK_SIZE_BYTES = 1 << 15;
    private static final int MAX_QUEUED_BYTES = 1 << 20;
    private static final int START_TIMEOUT_SECONDS = 60;
    private static final int KEEP_ALIVE_SECONDS = 5;

    /** The API server reports a failure of its own connection to the kubelet as the command's status. */
    private static final List<String> NODE_UNREACHABLE_MESSAGES = List.of(
            "error dialing backend",
            "error sending request",
            "unable to upgrade connection",
            "error reading from error stream");

    /** Interprets the standard error of a command that may succeed with a nonzero exit code. */
    interface StderrInterpreter {

        StderrInterpreter NONE = new StderrInterpreter() {};

        /** Returns whether a line is a warning. Warnings are omitted from the failure message. */
        default boolean isWarning(String line) {
            return false;
        }

        /** Returns whether a nonzero exit code counts as success. Called after the last line. */
        default boolean acceptsExitCode(int exitCode) {
            return false;
        }
    }

    private final String name;
    private final List<String> command;
    private final CompletableFuture<@Nullable IOException> completion = new CompletableFuture<>();
    private final StderrInterpreter stderrInterpreter;
    private final StderrCollector standardError;
    private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
    private final CommandOutputStream output = new CommandOutputStream(() -> socket.thenAccept(WebSocket::request));

    private volatile int exitCode;
    private volatile boolean hasExitStatus;
    private volatile boolean idleSinceKeepAlive = true;

    private RunningCommand(List<String> command, PodContainer container, StderrInterpreter stderrInterpreter) {
        this.stderrInterpreter = stderrInterpreter;
        this.standardError = new StderrCollector(stderrInterpreter);
        this.name = command.getFirst() + " in " + container;
        this.command = command;
    }

    /**
     * @param container the container to run the command in
     * @param input whether the command reads its standard input
     */
    public static RunningCommand start(
            KubernetesClient client, PodContainer container, List<String> command, boolean input) throws IOException {
        return start(client, container, command, input, StderrInterpreter.NONE);
    }

    static RunningCommand start(
            KubernetesClient client,
            PodContainer container,
            List<String> command,
            boolean input,
            StderrInterpreter stderrInterpreter)
            throws IOException {
        return start(client, container, command, command, input, stderrInterpreter);
    }

    /**
     * @param command the command that messages refer to
     * @param invocation the command line that runs it
     */
    static RunningCommand start(
            KubernetesClient client,
            PodContainer container,
            List<String> command,
            List<String> invocation,
            boolean input,
            StderrInterpreter stderrInterpreter)
            throws IOException {
        StringBuilder uri = new StringBuilder(client.getMasterUrl().toString().replaceAll("/$", ""))
                .append("/api/v1/namespaces/%s/pods/%s/exec?stdout=true&stderr=true"
                        .formatted(container.namespace(), container.pod()))
                .append(input ? "&stdin=true" : "")
                .append("&container=")
                .append(urlEncode(container.container()));
        invocation.forEach(word -> uri.append("&command=").append(urlEncode(word)));
        RunningCommand running = new RunningCommand(command, container, stderrInterpreter);
        CompletableFuture<WebSocket> opening = client.getHttpClient()
                .newWebSocketBuilder()
                .subprotocol(WEBSOCKET_SUBPROTOCOL)
                .uri(URI.create(uri.toString()))
                .connectTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .buildAsync(running.new MessageListener());
        try {
            running.socket.complete(opening.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS));
            running.scheduleKeepAlive();
            return running;
        } catch (InterruptedException e) {
            opening.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(running.name + " was interrupted");
        } catch (ExecutionException | TimeoutException e) {
            // A connection that opens later is closed immediately.
            opening.cancel(true);
            Throwable cause = e.getCause() == null ? e : e.getCause();
            String message = running.name + " could not be started: " + describeStartFailure(cause);
            boolean invalid = cause instanceof WebSocketHandshakeException rejection
                    && rejection.getResponse().code() == 400;
            throw invalid ? new IOException(message, cause) : new ConnectionLostException(message, cause);
        }
    }

    /**
     * Keeps load balancers from closing the connection of a silent command. The client cannot send a ping, so this is an
     * empty message, which servers ignore.
     */
    private void scheduleKeepAlive() {
        CompletableFuture.delayedExecutor(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!completion.isDone()) {
                        if (idleSinceKeepAlive) {
                            socket.join().send(ByteBuffer.allocate(0));
                        }
                        idleSinceKeepAlive = true;
                        scheduleKeepAlive();
                    }
                });
    }

    private static String describeStartFailure(Throwable cause) {
        return switch (cause) {
            case WebSocketHandshakeException rejection ->
                "the API server responded with HTTP status "
                        + rejection.getResponse().code();
            case TimeoutException _ -> "there was no response for %d seconds".formatted(START_TIMEOUT_SECONDS);
            default -> cause.toString();
        };
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /**
     * Returns the standard output. At its end, the stream throws an {@link IOException} unless the command exited with
     * 0. A large output can be truncated without an error: use {@link AcknowledgedCommand} for data that is stored.
     */
    public InputStream output() {
        return output;
    }

    /** Sends the data to standard input, and waits for the command to exit with 0. Standard output is discarded. */
    public void sendInput(InputStream data) throws IOException {
        output.discard();
        try (OutputStream input = new StdinStream()) {
            data.transferTo(input);
        }
        awaitSuccess();
    }

    /** Sends the data to standard input, and leaves it open. */
    void send(byte[] data) throws IOException {
        new StdinStream().write(data);
    }

    /** Returns the exit code that the API server reported, after the output has ended. */
    int exitCode() {
        return exitCode;
    }

    /** Returns whether the API server reported a result, which it has not if the connection was lost. */
    boolean hasExitStatus() {
        return hasExitStatus;
    }

    String name() {
        return name;
    }

    /** Waits for the command to exit with 0. Remaining output is discarded. */
    public void awaitSuccess() throws IOException {
        output.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() {
        complete(new IOException(name + " was abandoned"));
        socket.thenAccept(open -> open.sendClose(1000, "done"));
    }

    private void complete(@Nullable IOException failure) {
        if (completion.complete(failure)) {
            output.finish(failure);
        }
    }

    private final class MessageListener implements WebSocket.Listener {

        @Override
        public void onOpen(WebSocket open) {
            socket.complete(open);
        }

        @Override
        public void onMessage(WebSocket webSocket, ByteBuffer bytes) {
            idleSinceKeepAlive = false;
            int stream = bytes.hasRemaining() ? bytes.get() & 0xff : -1;
            if (stream == 1 && bytes.hasRemaining()) {
                // The buffer may be reused after this method returns.
                output.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
                return;
            }
            if (stream == 2) {
                standardError.add(bytes);
            } else if (stream == 3 && bytes.hasRemaining()) {
                complete(toException(StandardCharsets.UTF_8.decode(bytes).toString()));
            }
            webSocket.request();
        }

        @Override
        public void onClose(WebSocket webSocket, int code, String reason) {
            complete(new ConnectionLostException(name + ": the connection closed before the command finished", null));
        }

        @Override
        public void onError(WebSocket webSocket, Throwable error) {
            complete(new ConnectionLostException(
                    name + ": the connection failed before the command finished: " + error.getMessage(), error));
        }
    }

    /**
     * @param status the Status that the API server sends when the command exits
     */
    private @Nullable IOException toException(String status) {
        try {
            JsonNode statusNode = MAPPER.readTree(status);
            String stderr = standardError.finish();
            int code = statusNode.path("reason").asText().equals("NonZeroExitCode")
                    ? statusNode.at("/details/causes/0/message").asInt()
                    : 0;
            exitCode = code;
            if (statusNode.path("status").asText().equals("Success")
                    || (code > 0 && stderrInterpreter.acceptsExitCode(code))) {
                hasExitStatus = true;
                return null;
            }
            String message =
                    name + " failed: " + describeOutcome(statusNode, command) + (stderr.isEmpty() ? "" : ": " + stderr);
            boolean lost = code == 0
                    && NODE_UNREACHABLE_MESSAGES.stream()
                            .anyMatch(statusNode.path("message").asText()::contains);
            hasExitStatus = !lost;
            return lost ? new ConnectionLostException(message, null) : new IOException(message);
        } catch (IOException e) {
            return new ConnectionLostException(name + " exited without a status", e);
        }
    }

    /**
     * Describes the exit code, or why there is none. Messages that contain the command's arguments are omitted, because
     * those may be passwords.
     */
    static String describeOutcome(JsonNode status, List<String> command) {
        JsonNode code = status.at("/details/causes/0/message");
        String message = status.path("message").asText();
        if (status.path("reason").asText().equals("NonZeroExitCode") && !code.isMissingNode()) {
            return "exit code " + code.asText();
        }
        return command.stream().skip(1).anyMatch(message::contains)
                ? status.path("reason").asText()
                : message;
    }

    private final class StdinStream extends OutputStream {

        private boolean closed;

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int at = offset; at < offset + length; at += CHUNK_SIZE_BYTES) {
                int size = Math.min(CHUNK_SIZE_BYTES, offset + length - at);
                send(ByteBuffer.allocate(size + 1).put((byte) 0).put(bytes, at, size));
            }
        }

        private void send(ByteBuffer message) throws IOException {
            WebSocket open = socket.join();
            try {
                while (open.queueSize() > MAX_QUEUED_BYTES && !completion.isDone()) {
                    TimeUnit.MILLISECONDS.sleep(2);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException(name + " was interrupted");
            }
            if (completion.isDone() || !open.send(message.flip())) {
                IOException cause =
                        completion.getNow(new ConnectionLostException(name + ": the connection closed", null));
                throw cause == null ? new IOException(name + " exited before reading all its input") : cause;
            }
        }

        @Override
        public void close() throws IOException {
            if (!closed && !completion.isDone()) {
                closed = true;
                send(ByteBuffer.allocate(2).put((byte) 255).put((byte) 0));
            }
        }
    }
}
