package io.davit.kubelet.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.ExecStreams.TerminalSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Connects an exec or attach client to a container process, and reports the exit status at the end. */
final class RemoteCommandHandler {

    private static final ObjectMapper JSON_MAPPER = new ObjectMapper();

    /** Runs with the client's streams and returns the exit code. */
    interface RemoteProcess {
        int run(ExecStreams streams) throws IOException, InterruptedException;
    }

    private RemoteCommandHandler() {}

    static void serve(KubeletExchange exchange, RemoteProcess process) throws IOException, InterruptedException {
        boolean terminal = exchange.booleanParameter("tty");
        Set<String> streamNames = new HashSet<>(Set.of("error"));
        addIfRequested(exchange, "input", "stdin", streamNames);
        addIfRequested(exchange, "output", "stdout", streamNames);
        if (terminal) {
            streamNames.add("resize");
        } else {
            addIfRequested(exchange, "error", "stderr", streamNames);
        }
        if (streamNames.stream().noneMatch(name -> name.startsWith("std"))) {
            throw HttpStatusException.badRequest("you must specify at least 1 of stdin, stdout, stderr");
        }
        ProtocolUpgrade upgrade = new ProtocolUpgrade(exchange);
        try (ExecChannels channels = upgrade.isWebSocket()
                ? WebSocketChannels.open(exchange, upgrade)
                : SpdyChannels.open(exchange, upgrade, streamNames)) {
            ExecStreams streams = openExecStreams(channels, streamNames, terminal);
            channels.outputStream("error").write(JSON_MAPPER.writeValueAsBytes(runProcess(process, streams)));
        }
    }

    private static void addIfRequested(KubeletExchange exchange, String flag, String name, Set<String> streamNames) {
        if (exchange.booleanParameter(flag)) {
            streamNames.add(name);
        }
    }

    private static ExecStreams openExecStreams(ExecChannels channels, Set<String> streamNames, boolean terminal) {
        OutputStream out =
                streamNames.contains("stdout") ? channels.outputStream("stdout") : OutputStream.nullOutputStream();
        AtomicReference<TerminalSize> size = new AtomicReference<>(TerminalSize.DEFAULT);
        if (terminal) {
            InputStream sizes = channels.inputStream("resize");
            Thread.ofVirtual().name("terminal-size").start(() -> applyResizes(sizes, size));
        }
        return new ExecStreams(
                streamNames.contains("stdin") ? channels.inputStream("stdin") : InputStream.nullInputStream(),
                out,
                terminal
                        ? out
                        : streamNames.contains("stderr")
                                ? channels.outputStream("stderr")
                                : OutputStream.nullOutputStream(),
                terminal,
                size::get,
                streamNames.contains("stdin"));
    }

    /** Applies terminal resize messages until the connection closes. */
    private static void applyResizes(InputStream sizes, AtomicReference<TerminalSize> size) {
        try (MappingIterator<JsonNode> all =
                JSON_MAPPER.readerFor(JsonNode.class).readValues(sizes)) {
            while (all.hasNextValue()) {
                JsonNode next = all.nextValue();
                size.set(new TerminalSize(
                        next.path("Width").asInt(), next.path("Height").asInt()));
            }
        } catch (IOException e) {
            // Keep the previous terminal size.
        }
    }

    /** Runs the process and returns its result as a {@code Status}. */
    private static ObjectNode runProcess(RemoteProcess process, ExecStreams streams) throws InterruptedException {
        ObjectNode status = JSON_MAPPER.createObjectNode();
        status.putObject("metadata");
        try {
            int code = process.run(streams);
            if (code == 0) {
                return status.put("status", "Success");
            }
            status.put("status", "Failure")
                    .put("message", "command terminated with non-zero exit code: " + code)
                    .put("reason", "NonZeroExitCode")
                    .putObject("details")
                    .putArray("causes")
                    .addObject()
                    .put("reason", "ExitCode")
                    .put("message", Integer.toString(code));
            return status;
        } catch (InterruptedIOException e) {
            throw new InterruptedException("the client disconnected");
        } catch (IOException | RuntimeException e) {
            return status.put("status", "Failure")
                    .put("reason", "InternalError")
                    .put("code", 500)
                    .put("message", "Internal error occurred: " + e.getMessage());
        }
    }
}
