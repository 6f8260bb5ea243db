package io.davit.storage.postgresql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The store's own connection pool. No write joins a transaction of the application, and neither the application nor the
 * store's readers can take the connections of its writer and its watch.
 */
final class Database implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Database.class.getName());
    private static final int MAX_READERS = 4;
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration ELECTION_INTERVAL = Duration.ofSeconds(5);

    private static final String BEGIN_SNAPSHOT = """
            BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY;
            SET LOCAL enable_sort = off; SET LOCAL jit = off; SET LOCAL idle_in_transaction_session_timeout = '1min'""";

    private final Primary primary;
    private final String schema;
    private final HikariDataSource pool;
    private final AtomicReference<@Nullable ServerState> pooledServer;
    private final Semaphore readers = new Semaphore(MAX_READERS, true);
    private final Thread elections =
            Thread.ofVirtual().name("davit-store-elections").unstarted(this::reelectPeriodically);

    private Database(Primary primary, String schema) {
        HikariConfig config = new HikariConfig();
        config.setPoolName("davit-store");
        config.setDataSource(new PrimaryDataSource(primary));
        config.setMinimumIdle(2);
        config.setMaximumPoolSize(MAX_READERS + 2);
        config.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        config.setValidationTimeout(CONNECTION_TIMEOUT.toMillis() / 3);
        config.setInitializationFailTimeout(-1);
        this.primary = primary;
        this.schema = schema;
        this.pooledServer = new AtomicReference<>(primary.elected());
        this.pool = new HikariDataSource(config);
    }

    /** Creates the schema if necessary. */
    static Database open(ConnectionFactory connections, String schema) {
        Primary primary = new Primary(connections, schema);
        try (Connection connection = primary.connect()) {
            Deadlines.call(new Session(connection, schema), primary.timeout(), session -> {
                Schema.createOrVerify(session, primary.url());
                if (primary.url().eachHost().size() == 1) { // the user has chosen this server
                    Fence.remove(session);
                }
                return true;
            });
        } catch (SQLException e) {
            throw translate(e, Schema.describe(schema, primary.url()));
        }
        Database database = new Database(primary, schema);
        database.elections.start();
        return database;
    }

    Primary primary() {
        return primary;
    }

    String schema() {
        return schema;
    }

    /** Uses a connection in auto-commit mode, without waiting for the readers. Only the writer and the watch may call it. */
    <T> T callReserved(Session.Call<T> call) throws SQLException {
        leaveReplacedPrimary();
        Connection connection = pool.getConnection();
        try {
            T result = Deadlines.call(new Session(connection, schema), primary.timeout(), call);
            connection.close();
            return result;
        } catch (SQLException e) {
            discard(connection, FailureKind.of(e));
            throw e;
        } catch (RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    /** The connection may be in a failed transaction, or still be in use by an abandoned call. */
    private void discard(Connection connection, FailureKind kind) {
        if (!pool.isClosed()) {
            pool.evictConnection(connection);
            if (kind == FailureKind.DISCONNECTED || kind == FailureKind.READ_ONLY) {
                pool.getHikariPoolMXBean().softEvictConnections(); // they lead to the same server
            }
        }
    }

    /** Uses a connection in auto-commit mode. */
    <T> T call(Session.Call<T> call) {
        try {
            if (!readers.tryAcquire(READER_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw UnavailableException.late("all connections to PostgreSQL are busy: try again");
            }
            try {
                return callReserved(call);
            } finally {
                readers.release();
            }
        } catch (SQLException e) {
            throw translate(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw UnavailableException.unreachable("the request was interrupted", e);
        }
    }

    /** Runs queries on one snapshot of the database, in the order of an index. */
    static <T> T inSnapshot(Session session, Session.Call<T> call) throws SQLException {
        session.execute(BEGIN_SNAPSHOT);
        try {
            T result = call.run(session);
            session.execute("ROLLBACK");
            return result;
        } catch (RuntimeException | Error e) {
            session.execute("ROLLBACK");
            throw e;
        }
    }

    private void leaveReplacedPrimary() {
        ServerState elected = primary.elected();
        if (!Objects.equals(pooledServer.getAndSet(elected), elected) && !pool.isClosed()) {
            pool.getHikariPoolMXBean().softEvictConnections();
        }
    }

    private void reelectPeriodically() {
        while (!pool.isClosed()) {
            try {
                Thread.sleep(ELECTION_INTERVAL);
                primary.reelect();
            } catch (InterruptedException e) {
                return;
            } catch (SQLException | RuntimeException e) { // the next call reports it
                LOG.log(Level.DEBUG, "cannot elect a primary: {0}", e.getMessage());
            }
        }
    }

    /** Describes a failure that has changed nothing. */
    StoreException translate(SQLException failure) {
        return translate(failure, Schema.describe(schema, primary.url()));
    }

    private static StoreException translate(SQLException failure, String store) {
        Throwable reason = failure.getCause() instanceof SQLException cause ? cause : failure;
        String message = "cannot use " + store + ": " + reason.getMessage();
        return FailureKind.of(failure) == FailureKind.OTHER
                ? new StoreException(message, failure)
                : UnavailableException.unreachable(message, failure);
    }

    @Override
    public void close() {
        elections.interrupt();
        pool.close();
    }
}
