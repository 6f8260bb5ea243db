package io.davit.kubelet.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Receives the lines of a log.
 *
 * <pre>{@code
 * for (Optional<Instant> until = lines.next(); until.isPresent(); until = lines.next()) {
 *     // emit the remaining lines up to that time
 * }
 * }</pre>
 */
public interface LogConsumer {

    /** Receives one line, without its newline. */
    default void writeLine(Instant time, String text) throws IOException {
        write(time, (text + "\n").getBytes(UTF_8));
    }

    /** Receives a line with its newline, or a part of a line without one. */
    void write(Instant time, byte[] content) throws IOException;

    /**
     * Returns the time up to which lines should be emitted next, or empty when done. Blocks if the reader follows the
     * log.
     */
    Optional<Instant> awaitNextEndTime() throws IOException, InterruptedException;

    /** Returns the time before which lines are skipped. */
    Instant since();
}
