package io.davit.storage.postgresql;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.postgresql.PGConnection;

/**
 * Limits the time for which the database may take to respond.
 *
 * <p>A socket's timeout does not apply while it sends, and closing a TLS socket waits for the sender. The work therefore
 * runs on a virtual thread, whose interruption closes the socket in any state.
 */
final class Deadlines {

    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = System.getLogger(Deadlines.class.getName());
    private static final Duration MAX_CANCEL_WAIT = Duration.ofSeconds(1);

    interface Work<T> {
        T run() throws SQLException;
    }

    private interface Cleanup {
        void run() throws SQLException;
    }

    private record Running<T>(Thread thread, CompletableFuture<T> result) {}

    private Deadlines() {}

    /** Runs a call. If a statement exceeds the timeout, it is canceled, and the connection is aborted. */
    static <T> T call(Session session, Duration timeout, Session.Call<T> call) throws SQLException {
        Running<T> running = start(() -> call.run(session));
        try {
            return await(running.result(), timeout, session::waitingTime);
        } catch (TimeoutException | InterruptedException e) {
            cancel(session.connection());
            running.thread().interrupt();
            startCleanup(() -> session.connection().abort(Runnable::run));
            throw abandoned(e, timeout);
        }
    }

    /** Opens a connection. One that is established too late is closed. */
    static Connection connect(Work<Connection> connect) throws SQLException {
        long start = System.nanoTime();
        Running<Connection> running = start(connect);
        try {
            return await(running.result(), DEFAULT_TIMEOUT, () -> Duration.ofNanos(System.nanoTime() - start));
        } catch (TimeoutException | InterruptedException e) {
            running.thread().interrupt();
            var unused = running.result().thenAccept(late -> startCleanup(late::close));
            throw abandoned(e, DEFAULT_TIMEOUT);
        }
    }

    private static <T> Running<T> start(Work<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name("davit-store-call").start(() -> {
            try {
                result.complete(work.run());
            } catch (SQLException | RuntimeException | Error e) { // the caller throws it
                result.completeExceptionally(e);
            }
        });
        return new Running<>(thread, result);
    }

    private static <T> T await(CompletableFuture<T> result, Duration timeout, Supplier<Duration> elapsed)
            throws SQLException, TimeoutException, InterruptedException {
        while (true) {
            try {
                return result.get(timeout.minus(elapsed.get()).toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (elapsed.get().compareTo(timeout) >= 0) {
                    throw e;
                }
            } catch (ExecutionException e) {
                switch (e.getCause()) {
                    case SQLException failure -> throw failure;
                    case RuntimeException failure -> throw failure;
                    case Error failure -> throw failure;
                    case null, default -> throw new IllegalStateException(e);
                }
            }
        }
    }

    /** A server that waits for a lock or a standby does not notice that its client has left. */
    private static void cancel(Connection connection) {
        Thread request =
                startCleanup(() -> connection.unwrap(PGConnection.class).cancelQuery());
        try {
            request.join(MAX_CANCEL_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Thread startCleanup(Cleanup cleanup) {
        return Thread.ofVirtual().name("davit-store-cleanup").start(() -> {
            try {
                cleanup.run();
            } catch (SQLException e) {
                LOG.log(Level.DEBUG, "cannot end an abandoned connection: {0}", e.getMessage());
            }
        });
    }

    private static SQLException abandoned(Exception cause, Duration timeout) {
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return new SQLException("the request was interrupted", FailureKind.QUERY_CANCELED);
        }
        return new SQLTimeoutException(
                "no response within " + timeout.toSeconds() + " s", FailureKind.CONNECTION_FAILURE);
    }
}
