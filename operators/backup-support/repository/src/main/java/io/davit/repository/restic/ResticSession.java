package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpExchange;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One data mover's access to a {@link ResticRepositoryView}. Closing it revokes the token and aborts the requests in progress. */
public final class ResticSession implements AutoCloseable {

    /** The number of requests that are handled at a time. */
    public static final int MAX_CONNECTIONS = 3;

    private static final String REST_USERNAME = "mover";

    /** How long restic is told to retry while the location is unavailable. */
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(1);

    private final ResticRepositoryView view;
    private final String url;
    private final String caBundle;
    private final InstantSource clock;
    private final Consumer<ResticSession> onClose;
    private final String token = ResticRepositoryView.randomSecret();
    private final Semaphore requestPermits = new Semaphore(MAX_CONNECTIONS, true);
    private final Set<Thread> handlerThreads = ConcurrentHashMap.newKeySet();
    private final AtomicReference<Instant> unavailableSince = new AtomicReference<>(Instant.MAX);
    private volatile @Nullable RuntimeException failure;
    private volatile boolean requestReceived;
    private volatile boolean closed;

    ResticSession(
            ResticRepositoryView view,
            String url,
            String caBundle,
            InstantSource clock,
            Consumer<ResticSession> onClose) {
        this.view = view;
        this.url = url;
        this.caBundle = caBundle;
        this.clock = clock;
        this.onClose = onClose;
    }

    /** Returns restic's environment variables, which include secrets. */
    public Map<String, String> environment() {
        return Map.of(
                "RESTIC_REPOSITORY",
                "rest:" + url,
                "RESTIC_REST_USERNAME",
                REST_USERNAME,
                "RESTIC_REST_PASSWORD",
                token,
                "RESTIC_PASSWORD",
                view.password());
    }

    public String url() {
        return url;
    }

    /** Returns the server's CA certificate as PEM. */
    public String caBundle() {
        return caBundle;
    }

    /** Returns the ID of the snapshot to restore, or of the parent of a backup. */
    public Optional<String> snapshotId() {
        return view.list(ResticRepository.SNAPSHOTS_FOLDER).keySet().stream().findAny();
    }

    /** Returns whether a request with the token has arrived. */
    public boolean hasReceivedRequest() {
        return requestReceived;
    }

    /** Throws the failure that ended the session, if any. The data mover only sees a status code. */
    public void throwIfFailed() {
        RuntimeException cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    String authorizationHeader() {
        return "Basic " + Base64.getEncoder().encodeToString((REST_USERNAME + ":" + token).getBytes(US_ASCII));
    }

    void handle(HttpExchange exchange) throws IOException {
        requestReceived = true;
        handlerThreads.add(Thread.currentThread());
        try {
            requestPermits.acquire();
            try {
                serve(exchange);
            } finally {
                requestPermits.release();
            }
        } catch (InterruptedException e) {
            throw new IOException("the session was closed", e);
        } finally {
            handlerThreads.remove(Thread.currentThread());
        }
    }

    /** restic retries a 503, and gives up after a 403. */
    private void serve(HttpExchange exchange) throws IOException {
        if (closed || failure != null) {
            ResticRestHandler.respond(exchange, 403);
            return;
        }
        try {
            new ResticRestHandler(view).handle(exchange);
            if (exchange.getResponseCode() < 300
                    && exchange.getRequestURI().getPath().contains(ResticRepository.PACKS_FOLDER)) {
                unavailableSince.set(Instant.MAX);
            }
        } catch (RuntimeException e) {
            Instant now = clock.instant();
            unavailableSince.compareAndSet(Instant.MAX, now);
            boolean retry = e instanceof RepositoryException store
                    && store.reason() == Reason.Unavailable
                    && now.minus(MAX_OUTAGE).isBefore(unavailableSince.get());
            if (!retry) {
                failure = e;
            }
            // Once the response has begun, this throws, and the server closes the connection.
            ResticRestHandler.respond(exchange, retry ? 503 : 403);
        }
    }

    @Override
    public void close() {
        closed = true;
        handlerThreads.forEach(Thread::interrupt);
        onClose.accept(this);
        requestPermits.acquireUninterruptibly(MAX_CONNECTIONS);
        requestPermits.release(MAX_CONNECTIONS);
        view.close();
    }
}
