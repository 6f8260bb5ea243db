package io.davit.hpa.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.http.EndpointAllowlist;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionPoolTest {

    private final AtomicLong nanoTime = new AtomicLong();
    private final ConnectionPool<StubConnection> pool = new ConnectionPool<>(
            new EndpointAllowlist(List.of("redis://127.0.0.1/{namespace}"), List.of("127.0.0.1/32")),
            Duration.ZERO,
            nanoTime::get);
    private final StubRoute route = new StubRoute();

    private static final class StubConnection implements ConnectionPool.Connection {
        volatile boolean isClosed;

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /** Opens no sockets. */
    private static final class StubRoute implements ConnectionPool.Route<StubConnection> {
        final List<StubConnection> opened = new CopyOnWriteArrayList<>();
        volatile CompletableFuture<Boolean> isReachable = CompletableFuture.completedFuture(true);

        @Override
        public Endpoint endpoint() {
            return new Endpoint(URI.create("redis://127.0.0.1/shop"), Map.of(), Endpoint.Tls.DEFAULT);
        }

        @Override
        public StubConnection open(InetAddress address, Duration timeout) throws IOException {
            StubConnection connection = new StubConnection();
            opened.add(connection);
            if (!isReachable.join()) {
                throw new IOException("timed out");
            }
            return connection;
        }
    }

    @Test
    void keepsAllConnectionsThatWereInUseAtOnce() throws Exception {
        Phaser together = new Phaser(20);
        Callable<Integer> request = () -> pool.exchange("shop", route, connection -> together.arriveAndAwaitAdvance());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 10; round++) {
                assertThat(threads.invokeAll(Collections.nCopies(20, request)))
                        .map(Future::state)
                        .containsOnly(Future.State.SUCCESS);
            }
        }
        assertThat(route.opened).hasSize(20).noneMatch(each -> each.isClosed);

        pool.close();

        assertThat(route.opened).allMatch(each -> each.isClosed);
    }

    @Test
    void waitersShareTheFailureToConnect() throws Exception {
        route.isReachable = new CompletableFuture<>();
        List<FutureTask<StubConnection>> requests =
                Stream.generate(() -> new FutureTask<>(this::borrow)).limit(20).toList();
        for (Runnable request : requests) {
            Thread thread = Thread.ofVirtual().start(request);
            Await.atMost(Duration.ofMinutes(1)).until(() -> thread.getState() == Thread.State.WAITING);
        }

        route.isReachable.complete(false);

        assertThat(requests).allSatisfy(each -> assertThatThrownBy(each::get).hasRootCauseMessage("timed out"));
        assertThat(route.opened).hasSize(ConnectionPool.MAX_CONCURRENT_OPENS);
        route.isReachable = CompletableFuture.completedFuture(true);
        assertThat(borrow().isClosed).isFalse();
    }

    @Test
    void replacesABusyConnectionAfterAMinute() throws Exception {
        StubConnection first = borrow();
        for (int i = 0; i < 4; i++) {
            assertThat(borrow()).isSameAs(first);
            nanoTime.addAndGet(Duration.ofSeconds(15).toNanos());
        }

        assertThat(borrow()).isNotSameAs(first);
        assertThat(first.isClosed).isTrue();
    }

    @Test
    void replacesABrokenConnection() throws Exception {
        StubConnection broken = borrow();

        StubConnection replacement = pool.exchange("shop", route, connection -> {
            if (connection == broken) {
                throw new EOFException();
            }
            return connection;
        });

        assertThat(broken.isClosed).isTrue();
        assertThat(borrow()).isSameAs(replacement);
    }

    @Test
    void appliesTheAllowlistToAnOpenConnection() throws Exception {
        borrow();

        assertThatThrownBy(() -> pool.exchange("other", route, connection -> connection))
                .hasMessageContaining("not an allowed endpoint");
    }

    private StubConnection borrow() throws Exception {
        return pool.exchange("shop", route, connection -> connection);
    }
}
