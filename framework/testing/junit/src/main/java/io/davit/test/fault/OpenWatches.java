package io.davit.test.fault;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The open watches of an operator, which can be delayed and closed. */
final class OpenWatches {

    private static final int BUFFER_SIZE = 1 << 13;
    private static final int MAX_VERSION_LENGTH = 40;
    private static final Pattern RESOURCE_VERSION_PATTERN = Pattern.compile("\"resourceVersion\":\"(\\d{1,18})\"");

    private final Set<OpenWatch> watches = new HashSet<>();
    /** One entry per watch, because several may have the same request. */
    private final List<String> expiredWatchKeys = new ArrayList<>();

    private final Runnable onEvent;
    private @Nullable String delayedKind;
    private boolean blocksNewWatches;
    private boolean droppedSilently;

    /**
     * @param onEvent called before an event is delivered
     */
    OpenWatches(Runnable onEvent) {
        this.onEvent = onEvent;
    }

    private static final class OpenWatch {

        final String kind;
        final String requestKey;
        final InputStream eventStream;
        long deliveredRevision;

        OpenWatch(String kind, String requestKey, long deliveredRevision, InputStream eventStream) {
            this.kind = kind;
            this.requestKey = requestKey;
            this.deliveredRevision = deliveredRevision;
            this.eventStream = eventStream;
        }

        boolean hasSelector() {
            return requestKey.contains("Selector=");
        }
    }

    /**
     * Forwards a watch's events until either side closes it.
     *
     * @param kind such as {@code apps/v1/Deployment}
     * @param request identifies the watch, also across reconnects
     * @param since the starting {@code resourceVersion}
     */
    void forward(HttpExchange exchange, String kind, String request, long since, InputStream events)
            throws IOException {
        OpenWatch watch = new OpenWatch(kind, request, since, events);
        add(watch);
        try {
            OutputStream client = exchange.getResponseBody();
            client.flush();
            byte[] part = new byte[BUFFER_SIZE];
            String text = "";
            for (int size = events.read(part); size > 0 && awaitEventDelayEnd(kind); size = events.read(part)) {
                onEvent.run();
                // A resource version may be split across two chunks.
                text = text.substring(Math.max(0, text.length() - MAX_VERSION_LENGTH))
                        + new String(part, 0, size, StandardCharsets.ISO_8859_1);
                recordDelivered(watch, text);
                client.write(part, 0, size);
                client.flush();
            }
        } catch (IOException e) {
            // One side closed the watch.
        } finally {
            if (!remove(watch)) {
                exchange.close();
            }
            events.close();
        }
    }

    /**
     * Returns whether all unfiltered watches of a kind have delivered the events up to this {@code resourceVersion}.
     */
    synchronized boolean allDeliveredUpTo(String kind, long revision) {
        return watches.stream()
                .filter(watch -> watch.kind.equals(kind) && !watch.hasSelector())
                .allMatch(watch -> watch.deliveredRevision >= revision);
    }

    /** Returns the last delivered {@code resourceVersion} of each watch, sorted. */
    synchronized long[] deliveredRevisions() {
        return watches.stream()
                .mapToLong(watch -> watch.deliveredRevision)
                .sorted()
                .toArray();
    }

    private synchronized void recordDelivered(OpenWatch watch, String events) {
        RESOURCE_VERSION_PATTERN
                .matcher(events)
                .results()
                .forEach(match ->
                        watch.deliveredRevision = Math.max(watch.deliveredRevision, Long.parseLong(match.group(1))));
    }

    /** Holds back the events of this kind until {@link #resume}. */
    synchronized void delayEvents(String kind) {
        delayedKind = kind;
    }

    /** Closes all watches. */
    synchronized void closeAll() {
        watches.forEach(watch -> closeQuietly(watch.eventStream));
    }

    /** Closes all watches and blocks new ones until {@link #resume}. Each then gets 410 Gone. */
    synchronized void expire() {
        blocksNewWatches = true;
        watches.forEach(watch -> expiredWatchKeys.add(watch.requestKey));
        closeAll();
    }

    synchronized void resume() {
        delayedKind = null;
        blocksNewWatches = false;
        notifyAll();
    }

    /** Drops all watches without notifying the operator. */
    synchronized void dropSilently() {
        droppedSilently = true;
        closeAll();
        notifyAll();
    }

    /** Blocks until a watch may start. Returns true once for each expired watch. */
    synchronized boolean awaitResumeAndCheckExpired(String request) throws InterruptedException {
        while (blocksNewWatches && !droppedSilently) {
            wait();
        }
        return expiredWatchKeys.remove(request);
    }

    private synchronized boolean awaitEventDelayEnd(String kind) {
        try {
            while (kind.equals(delayedKind) && !droppedSilently) {
                wait();
            }
            return !droppedSilently;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void add(OpenWatch watch) {
        watches.add(watch);
        if (droppedSilently) {
            closeQuietly(watch.eventStream);
        }
    }

    /** @return whether the operator must not notice */
    private synchronized boolean remove(OpenWatch watch) {
        watches.remove(watch);
        return droppedSilently;
    }

    private static void closeQuietly(InputStream events) {
        try {
            events.close();
        } catch (IOException e) {
            // It has ended.
        }
    }
}
