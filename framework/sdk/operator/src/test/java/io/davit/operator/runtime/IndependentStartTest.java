package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.operator.runtime.CacheSyncTest.ConfigMapOperator;
import io.davit.operator.runtime.CacheSyncTest.SecretOperator;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator that cannot start is reported, and does not keep the application's other operators from working. */
class IndependentStartTest {

    private final TestServer server = new TestServer();
    private final Items items = new Items(server);

    @Operator(name = "sites")
    static class Sites {
        @Desired
        ConfigMap page(Site site) {
            return new ConfigMap();
        }
    }

    static class SiteController implements Controller {
        @Override
        public String name() {
            return "site-controller";
        }

        @Override
        public Reconciler start(Cluster cluster) {
            cluster.watch(Site.class);
            return key -> Result.done();
        }
    }

    static class ForbiddenSecrets implements Interceptor {
        volatile boolean forbidden = true;

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (forbidden && request.uri().getPath().endsWith("/secrets")) {
                builder.setHeader("Impersonate-User", "nobody");
            }
        }
    }

    @BeforeEach
    void installItems() {
        server.installCrds(Item.class);
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void reportsAMissingCrdAndStartsItsOperatorOnceItIsInstalled() {
        try (ConfigurableApplicationContext application = server.startApplication(
                List.of(Sites.class, SiteController.class, ConfigMapOperator.class, SimpleMeterRegistry.class))) {
            Operators operators = application.getBean(Operators.class);
            items.applyAndAwaitReconciled("config-maps", "independent", "a");
            TestServer.await("the error", () -> operators.startupError().isPresent());

            assertThat(health(application).getStatus()).isEqualTo(Status.DOWN);
            assertThat(health(application).getDetails().get("default/sites"))
                    .asString()
                    .contains("does not serve sites of example.com/v1");
            assertThat(List.of("sites", "site-controller", "config-maps"))
                    .map(name -> watching(application, name))
                    .containsExactly(0.0, 0.0, 1.0);
            assertThat(isReady(application)).isFalse();

            server.installCrds(Site.class);

            TestServer.await("the application is ready", () -> isReady(application));
            assertThat(health(application).getStatus()).isEqualTo(Status.UP);
            assertThat(operators.startupErrors()).isEmpty();
            assertThat(watching(application, "sites")).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void goesOnWhileAnotherOperatorLacksAPermission(boolean sharded) {
        Item waiting = items.apply("secrets", "waiting", "a");
        try (ConfigurableApplicationContext application = server.startApplication(
                List.of(SecretOperator.class, ConfigMapOperator.class, ForbiddenSecrets.class),
                "davit.operator.cache-sync-timeout=1s",
                "davit.operator.leader-election.enabled=true",
                "davit.operator.sharding.enabled=" + sharded)) {
            Operators operators = application.getBean(Operators.class);
            TestServer.await("the error", () -> operators.startupErrors().containsKey("default/secrets"));

            items.applyAndAwaitReconciled("config-maps", "independent", "a");
            assertThat(application.getBean(SecretOperator.class).callCount).hasValue(0);

            application.getBean(ForbiddenSecrets.class).forbidden = false;

            items.awaitReadyReason(waiting, "Reconciled");
        }
    }

    @Test
    void takesNoLeaseWhileNoOperatorCanStart() {
        try (ConfigurableApplicationContext application =
                server.startApplication(List.of(Sites.class), "davit.operator.leader-election.enabled=true")) {
            Operators operators = application.getBean(Operators.class);
            TestServer.await("the error", () -> operators.startupError().isPresent());

            assertThat(operators.clusters()).isEmpty();
            assertThat(server.client().leases().list().getItems()).isEmpty();
            assertThat(health(application).getDetails()).containsOnlyKeys("default/sites");
        }
    }

    private static Health health(ConfigurableApplicationContext application) {
        return Objects.requireNonNull(application
                .getBean("operatorsHealthIndicator", HealthIndicator.class)
                .health());
    }

    private static double watching(ConfigurableApplicationContext application, String operator) {
        return application
                .getBean(MeterRegistry.class)
                .get("davit.operator.watching")
                .tag("controller", operator)
                .gauge()
                .value();
    }

    private static boolean isReady(ConfigurableApplicationContext application) {
        return application.getBean(ApplicationAvailability.class).getReadinessState()
                == ReadinessState.ACCEPTING_TRAFFIC;
    }
}
