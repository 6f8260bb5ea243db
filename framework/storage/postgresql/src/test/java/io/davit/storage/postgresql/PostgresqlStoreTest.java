package io.davit.storage.postgresql;

import io.davit.storage.Store;
import io.davit.storage.StoreContract;
import io.davit.storage.memory.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

@Tag("e2e")
class PostgresqlStoreTest {

    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private static LocalPostgresql postgresql;
    private static int poolerPort;

    /** The settings are those that an application might choose for its own transactions. */
    @BeforeAll
    static void start() throws IOException {
        postgresql = LocalPostgresql.start("default_transaction_isolation = serializable", "synchronous_commit = off");
        poolerPort = postgresql.startPgBouncer();
    }

    @AfterAll
    static void stop() throws IOException {
        postgresql.close();
    }

    private abstract static class Contract extends StoreContract {

        abstract String url();

        @Override
        protected Store openEmpty() {
            return PostgresqlStore.open(new PostgresqlOptions(url(), Map.of(), "store" + SCHEMAS.incrementAndGet()));
        }

        @Override
        protected Store openCheckpoint(Path directory) {
            return MemoryStore.open(directory);
        }
    }

    @Nested
    class Direct extends Contract {

        @Override
        String url() {
            return postgresql.url();
        }
    }

    @Nested
    class BehindPgBouncer extends Contract {

        @Override
        String url() {
            return LocalPostgresql.url(poolerPort);
        }
    }
}
