package io.davit.operator.runtime.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManagementServerTest {

    private final HttpClient http = HttpClient.newHttpClient();
    private final ConfigurableApplicationContext application = startApplication();
    private final String port = application.getEnvironment().getRequiredProperty("local.management.port");

    @EnableAutoConfiguration
    @Endpoint(id = "sample")
    static class SampleEndpoint {
        @ReadOperation
        Resource download() {
            return new ByteArrayResource(new byte[200_000]);
        }

        @ReadOperation
        @Nullable
        List<Object> read(@Selector String name, int seconds) {
            return name.equals("missing") ? null : List.of(name, Duration.ofSeconds(60 / seconds), Instant.EPOCH);
        }
    }

    private static ConfigurableApplicationContext startApplication(String... arguments) {
        return new SpringApplicationBuilder(SampleEndpoint.class)
                .properties(
                        "davit.management-server.enabled=true",
                        "davit.operator.enabled=false",
                        "server.address=127.0.0.1",
                        "management.endpoints.web.exposure.include=health,loggers,sample,heapdump")
                .run(arguments);
    }

    @AfterAll
    void stop() {
        application.close();
        http.close();
    }

    private HttpResponse<String> send(String method, String path, String type, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator" + path))
                        .header("Content-Type", type)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, "text/plain", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /                         | 200 | /actuator/loggers"
            /health                   | 200 | "status":"UP"
            /health/readiness         | 200 | {"status":"UP"}
            /health/unknown           | 404 | ''
            /sample/a%2Fb?seconds=30  | 200 | ["a/b","PT2S","1970-01-01T00:00:00Z"]
            /sample/missing?seconds=1 | 404 | ''
            /sample/a                 | 400 | seconds
            /sample/a?seconds=many    | 400 | mapping failure
            /sample/a?seconds=0       | 500 | ''
            """)
    void servesReadOperations(String path, int status, String content) throws Exception {
        HttpResponse<String> response = get(path);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains(content);
    }

    @Test
    void servesOnlyEndpointsThatAreExposedAndAccessible() throws Exception {
        assertThat(get("/env").statusCode()).isEqualTo(404);
        assertThat(get("/heapdump").statusCode()).isEqualTo(404);
    }

    @Test
    void failsLivenessProbeWhenStateIsBroken() throws Exception {
        AvailabilityChangeEvent.publish(application, LivenessState.BROKEN);
        int status = get("/health/liveness").statusCode();
        AvailabilityChangeEvent.publish(application, LivenessState.CORRECT);

        assertThat(status).isEqualTo(503);
    }

    @Test
    void streamsAResource() throws Exception {
        assertThat(get("/sample").body()).hasSize(200_000);
    }

    @Test
    void acceptsOnlyValidWrites() throws Exception {
        String path = "/loggers/sample";
        String level = "{\"configuredLevel\":\"TRACE\"}";

        assertThat(send("PUT", path, "application/json", level).statusCode()).isEqualTo(405);
        assertThat(send("POST", path, "text/plain", level).statusCode()).isEqualTo(415);
        assertThat(send("POST", path, "application/json", "[1]").statusCode()).isEqualTo(400);
        assertThat(send("POST", path, "application/json", " ".repeat(100_000)).statusCode())
                .isEqualTo(413);
        assertThat(send("POST", path, "application/json", level).statusCode()).isEqualTo(204);
        assertThat(get(path).body()).contains("\"effectiveLevel\":\"TRACE\"");
    }

    @Test
    void failsToStartOnAPortInUse() {
        assertThatThrownBy(() -> startApplication("--management.server.port=" + port))
                .hasStackTraceContaining("cannot listen on 127.0.0.1:" + port);
    }

    @Test
    void doesNotServePlainHttpIfTlsIsConfigured() {
        assertThatThrownBy(() -> startApplication("--server.ssl.bundle=web"))
                .hasStackTraceContaining("does not serve TLS");
    }
}
