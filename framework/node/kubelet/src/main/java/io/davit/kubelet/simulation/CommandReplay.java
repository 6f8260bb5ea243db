package io.davit.kubelet.simulation;

import io.davit.kubelet.access.LogConsumer;
import io.davit.kubelet.simulation.shell.ShellEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Replays a container's command from its start without delays, to reconstruct its output so far, and then continues in
 * real time.
 */
final class CommandReplay extends OutputStream implements ShellEnvironment {

    private static final int MAX_LINE_LENGTH = 16 * 1024;

    private final ShellEnvironment environment;
    private final LogConsumer logConsumer;
    private final ByteArrayOutputStream lineBuffer = new ByteArrayOutputStream();
    private Instant virtualTime;
    private Instant replayEndTime;

    /** Aborts the replay once no more output is needed. */
    static final class ReplayStoppedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        ReplayStoppedException() {
            super("enough", null, false, false);
        }
    }

    CommandReplay(ShellEnvironment environment, LogConsumer logConsumer, Instant start) {
        this.environment = environment;
        this.logConsumer = logConsumer;
        this.virtualTime = start;
        this.replayEndTime = start.minusNanos(1);
    }

    /** Waits until the given time, or aborts the replay. */
    void advanceTo(Instant next) throws IOException, InterruptedException {
        virtualTime = next;
        while (virtualTime.isAfter(replayEndTime)) {
            Optional<Instant> more = logConsumer.awaitNextEndTime();
            replayEndTime = more.orElseThrow(ReplayStoppedException::new);
        }
    }

    @Override
    public Instant now() {
        return virtualTime;
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        try {
            advanceTo(virtualTime.plus(duration));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> resolveHost(String name) {
        return environment.resolveHost(name);
    }

    @Override
    public HttpResult httpGet(String host, int port, String path) throws IOException {
        return environment.httpGet(host, port, path);
    }

    @Override
    public void write(int single) throws IOException {
        if (single == '\n') {
            logConsumer.writeLine(virtualTime, lineBuffer.toString(StandardCharsets.UTF_8));
            lineBuffer.reset();
        } else if (lineBuffer.size() < MAX_LINE_LENGTH) {
            lineBuffer.write(single);
        }
    }

    /** Emits the last line if it has no line terminator. */
    @Override
    public void close() throws IOException {
        if (lineBuffer.size() > 0) {
            write('\n');
        }
    }
}
