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

/** A watch that runs beside the steps of a case and keeps its events until they are collected. */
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
            // A closed connection ends the stream, as its end does.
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
     * Takes the events until now.
     *
     * @param count waits for so many; null waits for the whole time
     * @param settle how long to wait for one too many
     */
    ArrayNode collectEvents(@Nullable Integer count, Duration timeout, Duration settle) throws InterruptedException {
        awaitEvents(count == null ? Integer.MAX_VALUE : count, timeout);
        if (count != null && !isClosed()) {
            Thread.sleep(settle);
        }
        return drainEvents();
    }

    /** Returns when so many events are ready to be taken, the stream has ended, or the time is up. */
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

    /** Waits for the server to end the stream; whether it did. */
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
