package io.davit.kubelet.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.kubelet.access.ExecStreams;
import io.davit.kubelet.access.ExecStreams.Size;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Connects an exec or attach client to a container process, and reports the exit status at the end. */
final class RemoteCommandHandler {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Runs with the client's streams and returns the exit code. */
    interface RemoteProcess {
        int run(ExecStreams streams) throws IOException, InterruptedException;
    }

    private RemoteCommandHandler() {}

    static void serve(KubeletExchange request, RemoteProcess process) throws IOException, InterruptedException {
        boolean terminal = request.booleanParameter("tty");
        Set<String> desired = new HashSet<>(Set.of("error"));
        addIfRequested(request, "input", "stdin", desired);
        addIfRequested(request, "output", "stdout", desired);
        if (terminal) {
            desired.add("resize");
        } else {
            addIfRequested(request, "error", "stderr", desired);
        }
        if (desired.stream().noneMatch(name -> name.startsWith("std"))) {
            throw HttpStatusException.badRequest("you must specify at least 1 of stdin, stdout, stderr");
        }
        ProtocolUpgrade upgrade = new ProtocolUpgrade(request);
        try (ExecChannels channels = upgrade.isWebSocket()
                ? WebSocketChannels.open(request, upgrade)
                : SpdyChannels.open(request, upgrade, desired)) {
            ExecStreams streams = streams(channels, desired, terminal);
            channels.out("error").write(JSON.writeValueAsBytes(runProcess(process, streams)));
        }
    }

    private static void addIfRequested(KubeletExchange request, String flag, String name, Set<String> desired) {
        if (request.booleanParameter(flag)) {
            desired.add(name);
        }
    }

    private static ExecStreams streams(ExecChannels channels, Set<String> desired, boolean terminal) {
        OutputStream out = desired.contains("stdout") ? channels.out("stdout") : OutputStream.nullOutputStream();
        AtomicReference<Size> size = new AtomicReference<>(Size.DEFAULT);
        if (terminal) {
            InputStream sizes = channels.in("resize");
            Thread.ofVirtual().name("terminal-size").start(() -> applyResizes(sizes, size));
        }
        return new ExecStreams(
                desired.contains("stdin") ? channels.in("stdin") : InputStream.nullInputStream(),
                out,
                terminal ? out : desired.contains("stderr") ? channels.out("stderr") : OutputStream.nullOutputStream(),
                terminal,
                size::get,
                desired.contains("stdin"));
    }

    /** Applies terminal resize messages until the connection closes. */
    private static void applyResizes(InputStream sizes, AtomicReference<Size> size) {
        try (MappingIterator<JsonNode> all = JSON.readerFor(JsonNode.class).readValues(sizes)) {
            while (all.hasNextValue()) {
                JsonNode next = all.nextValue();
                size.set(
                        new Size(next.path("Width").asInt(), next.path("Height").asInt()));
            }
        } catch (IOException e) {
            // Keep the previous terminal size.
        }
    }

    /** Runs the process and returns its result as a {@code Status}. */
    private static ObjectNode runProcess(RemoteProcess process, ExecStreams streams) throws InterruptedException {
        ObjectNode status = JSON.createObjectNode();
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
