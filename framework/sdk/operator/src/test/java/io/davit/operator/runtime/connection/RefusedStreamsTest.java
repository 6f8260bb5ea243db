package io.davit.operator.runtime.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.ScriptedServer;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedStreamsTest {

    @ParameterizedTest
    @CsvSource({"REFUSED_STREAM, 2, 3, true", "REFUSED_STREAM, 50, 11, false", "INTERNAL_ERROR, 1, 1, false"})
    void resendsOnlyWritesThatTheServerDidNotProcess(Http2Error error, int resets, int attempts, boolean succeeds) {
        try (ScriptedServer server = new ScriptedServer(100)) {
            server.resetCodes.addAll(Collections.nCopies(resets, error.code()));
            Config config = server.config();
            config.setRequestRetryBackoffLimit(0);
            try (KubernetesClient client =
                    Connections.clientBuilder(config, new KubernetesJson()).build()) {
                HttpClient http = client.getHttpClient();
                var request = http.newHttpRequestBuilder()
                        .uri(client.getMasterUrl() + "version")
                        .post("application/json", "{}");

                assertThat(http.sendAsync(request.build(), String.class).handle((response, failure) -> failure == null))
                        .succeedsWithin(Duration.ofMinutes(1))
                        .isEqualTo(succeeds);
                assertThat(server.requestTimesNanos).hasSize(attempts);
            }
        }
    }

    @Test
    void usesAnotherConnectionAfterGoAway() throws Http2Exception {
        assertThat(sendAfterGoAway(new StandardHttpRequest.Builder())).isCompleted();
    }

    @Test
    void doesNotResendAStreamedBody() throws Http2Exception {
        StandardHttpRequest.Builder request = new StandardHttpRequest.Builder();
        request.post("text/plain", InputStream.nullInputStream(), 0);

        assertThat(sendAfterGoAway(request)).isCompletedExceptionally();
    }

    private static CompletableFuture<Http2Stream> sendAfterGoAway(StandardHttpRequest.Builder request)
            throws Http2Exception {
        DefaultHttp2Connection draining = new DefaultHttp2Connection(false);
        draining.goAwayReceived(0, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER);
        Iterator<DefaultHttp2Connection> pool =
                List.of(draining, new DefaultHttp2Connection(false)).iterator();
        request.uri("https://localhost");
        return RefusedStreams.retry(request.build(), () -> {
            try {
                return CompletableFuture.completedFuture(pool.next().local().createStream(1, false));
            } catch (Http2Exception e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }
}
