package io.davit.storage.postgresql;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** Receives the revisions that other servers commit. They are only hints, which save polling. */
final class NotificationListener {

    private static final Logger LOG = System.getLogger(NotificationListener.class.getName());
    private static final Duration PING_INTERVAL = Duration.ofSeconds(2);

    private final Database database;
    private final LongConsumer onRevision;
    private final Thread thread =
            Thread.ofVirtual().name("davit-store-notifications").unstarted(this::run);
    private volatile boolean listening;

    NotificationListener(Database database, LongConsumer onRevision) {
        this.database = database;
        this.onRevision = onRevision;
    }

    void start() {
        thread.start();
    }

    boolean isListening() {
        return listening;
    }

    /** Interrupting a virtual thread closes the socket that it is reading. */
    void close() {
        thread.interrupt();
    }

    private void run() {
        try {
            while (listenUntilDisconnected()) {
                Thread.sleep(PING_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false behind a pooler, which would pass the notifications to whichever client uses the session next. */
    private boolean listenUntilDisconnected() {
        Primary primary = database.primary();
        try (Connection connection = primary.connect()) {
            if (!connection.isWrapperFor(PGConnection.class)) {
                return false;
            }
            connection.setNetworkTimeout(Runnable::run, (int) primary.timeout().toMillis());
            ServerState server = primary.elected();
            Session session = new Session(connection, database.schema());
            PGConnection driver = connection.unwrap(PGConnection.class);
            if (session.queryOne("SELECT pg_backend_pid()", row -> row.getInt(1)) != driver.getBackendPID()) {
                return false;
            }
            session.execute("LISTEN \"davit\"");
            listening = true;
            onRevision.accept(Long.MAX_VALUE); // for what was committed in the meantime
            while (!Thread.currentThread().isInterrupted() && Objects.equals(server, primary.elected())) {
                PGNotification[] received = driver.getNotifications((int) PING_INTERVAL.toMillis());
                if (received == null || received.length == 0) {
                    session.execute("SELECT");
                } else {
                    onRevision.accept(Long.parseLong(received[received.length - 1].getParameter()));
                }
            }
        } catch (SQLException | RuntimeException e) {
            LOG.log(Level.DEBUG, "notifications are interrupted: {0}", e.getMessage());
        } finally {
            listening = false;
        }
        return true;
    }
}
