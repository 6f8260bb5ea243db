package io.davit.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.netty.DisposableServer;

class ClosedLoopLoadTest {

    private static final Duration LOAD_DURATION = Duration.ofMillis(300);

    private static DisposableServer server;
    private static LoadTarget target;

    @BeforeAll
    static void startServer() {
        Keyring keyring = Keyring.inMemory(HostNames.of(List.of("127.0.0.1")), Clock.systemUTC());
        server = new BaselineServer().start(keyring.serving());
        String caPem = new Credential(keyring.serving().key(), List.of(keyring.authority())).certificatePem();
        target = new LoadTarget(
                URI.create("https://127.0.0.1:" + server.port()),
                "token",
                caPem,
                8,
                new ProcessUsage(List.of(ProcessHandle.current().pid())));
    }

    @AfterAll
    static void stopServer() {
        target.close();
        server.disposeNow();
    }

    @Test
    void countsCompletedRequests() {
        LoadResult loadResult =
                ClosedLoopLoad.run(target.usage(), 4, LOAD_DURATION, client -> target.get("/bytes/100"));

        assertThat(loadResult.requestCount()).isPositive();
        assertThat(loadResult.latencyNanos()).hasSize((int) loadResult.requestCount());
        assertThat(loadResult.elapsed()).isBetween(LOAD_DURATION, LOAD_DURATION.plusSeconds(30));
        assertThat(loadResult.percentileMillis(0.5))
                .isPositive()
                .isLessThanOrEqualTo(loadResult.percentileMillis(0.99));
    }

    @Test
    void abortsLoadOnUnexpectedStatusCode() {
        assertThatThrownBy(() -> ClosedLoopLoad.run(target.usage(), 2, LOAD_DURATION, client -> target.get("/nothing")))
                .isInstanceOf(BenchException.class)
                .hasMessageContaining("/nothing returned HTTP 404");
    }

    @Test
    void deliversEveryEventToEveryWatcher() {
        byte[] event = "an event\n".getBytes(StandardCharsets.UTF_8);

        WatchFanoutBench.Result result =
                WatchFanoutBench.run(target, "/watch", 5, LOAD_DURATION, number -> target.create("/events", event));

        assertThat(result.expectedDeliveryCount()).isEqualTo(30);
        assertThat(result.deliveryCount()).isEqualTo(30);
        assertThat(result.eventLatency().percentileMillis(0.5)).isPositive();
    }
}
