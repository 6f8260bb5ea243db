package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.registry.metrics.FlowControlMetrics;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import reactor.netty.http.HttpResources;

/** Tests and development start a server inside another Spring Boot application. */
class HostApplicationIsolationTest {

    private static final String WEB_APPLICATION_TYPE_PROPERTY = "spring.main.web-application-type";

    @Test
    void doesNotStartTheApplicationsWebServer() {
        assertThat(new SpringApplication(Object.class).getWebApplicationType()).isEqualTo(WebApplicationType.NONE);
    }

    @Test
    void doesNotReadTheConfigurationOfTheApplication() throws Exception {
        System.setProperty(WEB_APPLICATION_TYPE_PROPERTY, "none");
        try (TestApiServer server = TestApiServer.start()) {
            assertThat(readinessStatus(server)).isEqualTo(200);
        } finally {
            System.clearProperty(WEB_APPLICATION_TYPE_PROPERTY);
        }
    }

    @Test
    void survivesDisposalOfTheApplicationsEventLoops() throws Exception {
        try (TestApiServer server = TestApiServer.start()) {
            HttpResources.disposeLoopsAndConnectionsLater(Duration.ZERO, Duration.ofSeconds(5))
                    .block();

            assertThat(readinessStatus(server)).isEqualTo(200);
        }
    }

    @Test
    void doesNotReconfigureLoggingOrMetrics() {
        LoggingSystem logging = LoggingSystem.get(HostApplicationIsolationTest.class.getClassLoader());
        GaugeDataPoint seats = FlowControlMetrics.CURRENT_LIMIT_SEATS.withLabels("leader-election");
        TestApiServer.start().close();
        logging.setLogLevel("com.example", LogLevel.TRACE);
        double before = seats.get();

        TestApiServer.start().close();

        assertThat(logging.getLoggerConfiguration("com.example"))
                .extracting(LoggerConfiguration::getConfiguredLevel)
                .isEqualTo(LogLevel.TRACE);
        assertThat(seats.get()).isEqualTo(before).isZero();
    }

    private static int readinessStatus(TestApiServer server) throws Exception {
        return server.send("GET", "/readyz", "", "").statusCode();
    }
}
