package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server uses HTTPS with a certificate for another name, which probes accept. */
class HttpProbeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static HttpsServer server;
    private static volatile Headers receivedHeaders = new Headers();

    @BeforeAll
    static void start() throws IOException {
        Credential serving = Keyring.inMemory(HostNames.of(List.of("other.example")), Clock.systemUTC())
                .serving();
        server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(ClientTls.trustingAnybody(serving)));
        server.createContext("/", exchange -> {
            receivedHeaders = exchange.getRequestHeaders();
            exchange.getResponseHeaders()
                    .add("Location", Objects.toString(exchange.getRequestURI().getQuery(), "/302"));
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), -1);
            exchange.close();
        });
        server.createContext("/unfinished", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(new byte[Integer.parseInt(exchange.getRequestURI().getQuery())]);
            exchange.getResponseBody().flush();
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static HttpProbe newHttpsProbe(String path, HTTPHeader... headers) {
        HTTPGetAction action = new HTTPGetAction()
                .edit()
                .withScheme("HTTPS")
                .withPath(path)
                .withHttpHeaders(headers)
                .build();
        return new HttpProbe(action, "127.0.0.1", server.getAddress().getPort(), "kube-probe");
    }

    @ParameterizedTest
    @CsvSource({
        "204?a b|100%, SUCCESS",
        "/503, FAILURE",
        "/302?/200, SUCCESS",
        "/307?404, FAILURE",
        "/301?http://localhost/, WARNING",
        "/unfinished?20000, SUCCESS"
    })
    void followsRedirectsOnlyToTheSameHost(String path, ProbeResult.Status status) throws Exception {
        assertThat(newHttpsProbe(path).run(TIMEOUT).status()).isEqualTo(status);
    }

    @Test
    void failsOnARedirectLoopAndOnAStalledBody() {
        assertThatThrownBy(() -> newHttpsProbe("/302").run(TIMEOUT)).hasMessageEndingWith("stopped after 10 redirects");
        assertThatThrownBy(() -> newHttpsProbe("/unfinished?1").run(Duration.ofMillis(300)))
                .hasMessageEndingWith("context deadline exceeded");
    }

    @Test
    void sendsConfiguredHttpHeaders() throws Exception {
        var _ = newHttpsProbe(
                        "/302?/200",
                        new HTTPHeader("Host", "shop.example"),
                        new HTTPHeader("Accept", ""),
                        new HTTPHeader("Tag", "a"),
                        new HTTPHeader("Tag", "b"))
                .run(TIMEOUT);

        assertThat(receivedHeaders)
                .containsEntry("Host", List.of("shop.example"))
                .containsEntry("Tag", List.of("a", "b"))
                .containsOnlyKeys("Host", "Tag", "User-agent", "Connection");
    }
}
