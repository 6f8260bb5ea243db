package io.davit.storage.postgresql;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.davit.storage.StoreException;
import io.davit.storage.UnavailableException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.postgresql.Driver;

/**
 * The store's own connection pool. No write joins a transaction of the application, and neither the application nor the
 * store's readers can take the connections of its writer and its watch.
 */
final class Database implements AutoCloseable {

    private static final int MAX_READERS = 4;
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(30);

    interface Call<T> {
        T run(Session session) throws SQLException;
    }

    private final PostgresqlOptions options;
    private final HikariDataSource pool;
    private final Semaphore readers = new Semaphore(MAX_READERS, true);

    private Database(PostgresqlOptions options) {
        HikariConfig config = new HikariConfig();
        config.setPoolName("davit-store");
        config.setDriverClassName(Driver.class.getName());
        config.setJdbcUrl(options.address());
        config.setDataSourceProperties(options.driverProperties());
        config.setMinimumIdle(2);
        config.setMaximumPoolSize(MAX_READERS + 2);
        config.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        config.setValidationTimeout(CONNECTION_TIMEOUT.toMillis() / 3);
        config.setInitializationFailTimeout(-1);
        this.options = options;
        this.pool = new HikariDataSource(config);
    }

    /** Creates the schema if necessary. */
    static Database open(PostgresqlOptions options) {
        try (Connection connection = connect(options)) {
            Schema.createOrVerify(new Session(connection, options.schema()), options);
        } catch (SQLException e) {
            throw translate(e, options);
        }
        return new Database(options);
    }

    /** Opens a connection outside the pool. */
    static Connection connect(PostgresqlOptions options) throws SQLException {
        return Objects.requireNonNull(new Driver().connect(options.address(), options.driverProperties()));
    }

    /** Uses a connection in auto-commit mode, without waiting for the readers. Only the writer and the watch may call it. */
    <T> T callReserved(Call<T> call) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return call.run(new Session(connection, options.schema()));
        } catch (SQLException e) {
            FailureKind kind = FailureKind.of(e);
            if (!pool.isClosed() && (kind == FailureKind.DISCONNECTED || kind == FailureKind.READ_ONLY)) {
                pool.getHikariPoolMXBean().softEvictConnections(); // they lead to the same server
            }
            throw e;
        }
    }

    /** Uses a connection in auto-commit mode. */
    <T> T call(Call<T> call) {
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

    /** Runs queries on one snapshot of the database, and streams their rows in the order of an index. */
    <T> T callInSnapshot(Call<T> call) {
        return call(session -> {
            session.connection().setAutoCommit(false); // the pool rolls back
            session.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY; SET LOCAL enable_sort = off;"
                    + " SET LOCAL jit = off; SET LOCAL idle_in_transaction_session_timeout = '1min'");
            return call.run(session);
        });
    }

    /** Describes a failure that has changed nothing. */
    StoreException translate(SQLException failure) {
        return translate(failure, options);
    }

    private static StoreException translate(SQLException failure, PostgresqlOptions options) {
        Throwable reason = failure.getCause() instanceof SQLException cause ? cause : failure;
        String message = "cannot use " + options + ": " + reason.getMessage();
        return FailureKind.of(failure) == FailureKind.OTHER
                ? new StoreException(message, failure)
                : UnavailableException.unreachable(message, failure);
    }

    @Override
    public void close() {
        pool.close();
    }
}
