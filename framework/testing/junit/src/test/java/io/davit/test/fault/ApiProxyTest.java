package io.davit.test.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.model.internal.ApiTransport.Request;
import io.davit.model.internal.ApiTransport.Response;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.test.DavitExtension;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class ApiProxyTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final RunObserver BUSY_OPERATOR = new RunObserver() {
        @Override
        public boolean isBusy() {
            return true;
        }
    };

    @RegisterExtension
    static final DavitExtension DAVIT = new DavitExtension();

    private final ApiServer server =
            ApiServer.of(DAVIT.client(), DAVIT.running().config("admin"));
    private final ApiProxy proxy =
            new ApiProxy(server, "default", FaultPlan.decidedBy(write -> Fault.EXPIRED_WATCHES), BUSY_OPERATOR);

    @AfterEach
    void close() {
        proxy.close();
        server.close();
    }

    @Test
    void resumesExpiredWatchesWhileTheOperatorKeepsPolling() {
        CompletableFuture<Response> watch = watchAfterCreating("polled");

        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            send("GET", CONFIG_MAPS + "/polled", "").join();
            return watch.isDone();
        });

        assertThat(watch.join().code()).isEqualTo(200);
    }

    @Test
    void doesNotForwardABlockedWatchAfterTheProcessHasEnded() {
        CompletableFuture<Response> watch = watchAfterCreating("last");

        proxy.close();

        assertThat(watch)
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(NotLeadingException.class);
    }

    /** The write expires all watches, which blocks the new one. */
    private CompletableFuture<Response> watchAfterCreating(String name) {
        Response created = send("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"%s\"}}".formatted(name))
                .join();
        assertThat(created.code()).isEqualTo(201);
        return send("GET", CONFIG_MAPS + "?watch=true", "");
    }

    private CompletableFuture<Response> send(String method, String target, String body) {
        return proxy.transport()
                .send(new Request(
                        method,
                        target,
                        Map.of("Content-Type", List.of("application/json")),
                        body.getBytes(StandardCharsets.UTF_8),
                        null));
    }
}
