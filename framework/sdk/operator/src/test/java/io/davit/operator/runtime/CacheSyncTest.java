package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class CacheSyncTest {

    @Operator(name = "config-maps", selector = "for=config-maps")
    static class ConfigMapOperator {
        @Desired
        ConfigMap configMap(Item item) {
            return new ConfigMap();
        }
    }

    @Operator(name = "secrets", selector = "for=secrets")
    static class SecretOperator {
        final AtomicInteger callCount = new AtomicInteger();

        @Desired
        Secret secret(Item item) {
            callCount.incrementAndGet();
            return new Secret();
        }
    }

    static class SecretRequestGate implements Interceptor {
        final CountDownLatch open = new CountDownLatch(1);

        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            try {
                if (request.uri().getPath().endsWith("/secrets")) {
                    open.await();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Test
    void reconcilesWhileAnotherOperatorsCacheIsSyncing() {
        try (TestServer server = new TestServer()) {
            server.installCrds(Item.class);
            Items items = new Items(server);
            Item waiting = items.apply("secrets", "waiting", "a");
            Item independent = items.apply("config-maps", "independent", "a");

            try (ConfigurableApplicationContext application = server.startApplication(
                    List.of(SecretOperator.class, ConfigMapOperator.class, SecretRequestGate.class),
                    "davit.operator.leader-election.enabled=true")) {
                items.awaitReadyReason(independent, "Reconciled");
                assertThat(application.getBean(SecretOperator.class).callCount).hasValue(0);
                assertThat(application.getBean(Operators.class).isStarted()).isFalse();

                application.getBean(SecretRequestGate.class).open.countDown();

                items.awaitReadyReason(waiting, "Reconciled");
                TestServer.await("the operators are idle", application.getBean(Operators.class)::isIdle);
            }
        }
    }
}
