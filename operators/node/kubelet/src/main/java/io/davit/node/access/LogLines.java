package io.davit.node.access;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Takes the lines of a log.
 *
 * <pre>{@code
 * for (Optional<Instant> until = lines.next(); until.isPresent(); until = lines.next()) {
 *     // tell the lines up to then that were not told yet
 * }
 * }</pre>
 */
public interface LogLines {

    /** @param text without the end of the line */
    void line(Instant time, String text) throws IOException;

    /** Up to when lines are wanted now. It waits for new ones if the reader follows the log; empty when all is told. */
    Optional<Instant> next() throws IOException, InterruptedException;

    /** Lines before this time are not wanted. */
    Instant since();
}
