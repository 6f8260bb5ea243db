package io.davit.test.golden;

import io.davit.model.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** A watch that runs concurrently with a case's steps, and buffers its events. */
final class BufferedWatch implements AutoCloseable {

    private final RawHttpConnection connection;
    private final RawResponse responseHead;
    private final List<JsonNode> events = new ArrayList<>();
    private boolean closed;

    BufferedWatch(RawHttpConnection connection) throws IOException {
        this.connection = connection;
        this.responseHead = connection.readHead();
        connection.disableReadTimeout();
        Thread.ofVirtual().name("watch").start(this::readEvents);
    }

    int statusCode() {
        return responseHead.statusCode();
    }

    private void readEvents() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(connection.openBody(responseHead), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank()) {
                    addEvent(Json.parse(line));
                }
            }
        } catch (IOException e) {
            // A closed connection also ends the stream.
        } finally {
            markClosed();
        }
    }

    private synchronized void addEvent(JsonNode event) {
        events.add(event);
        notifyAll();
    }

    private synchronized void markClosed() {
        closed = true;
        notifyAll();
    }

    /**
     * Removes and returns the buffered events.
     *
     * @param count the number of events to wait for, or null to wait until the timeout
     * @param settle how long to wait for an unexpected extra event
     */
    ArrayNode collectEvents(@Nullable Integer count, Duration timeout, Duration settle) throws InterruptedException {
        awaitEvents(count == null ? Integer.MAX_VALUE : count, timeout);
        if (count != null && !isClosed()) {
            Thread.sleep(settle);
        }
        return drainEvents();
    }

    /** Waits until this many events are buffered, the stream ends, or the timeout expires. */
    synchronized void awaitEvents(int count, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos();
                left > 0 && !closed && events.size() < count;
                left = end - System.nanoTime()) {
            wait(Math.max(1, left / 1_000_000));
        }
    }

    synchronized ArrayNode drainEvents() {
        ArrayNode taken = Json.array();
        events.forEach(taken::add);
        events.clear();
        return taken;
    }

    /** Returns whether the server ended the stream within the timeout. */
    synchronized boolean awaitEnd(Duration timeout) throws InterruptedException {
        awaitEvents(Integer.MAX_VALUE, timeout);
        return closed;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        connection.close();
    }
}
