package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** A developer starts another build of an operator that is installed in the cluster. */
@ExtendWith(OutputCaptureExtension.class)
class OutOfClusterTest {

    @Operator
    static class Installed {
        @Desired
        ConfigMap card(Item item) {
            return new ConfigMapBuilder()
                    .addToData("by", getClass().getSimpleName())
                    .build();
        }
    }

    @Operator
    static class Local extends Installed {}

    /** A user who may read everything that the operator needs, but no Leases. */
    static class Developer implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (request.uri().getPath().matches(".*/(leases|selfsubjectreviews)")) {
                builder.setHeader("Impersonate-User", "jane");
            }
        }
    }

    @AutoClose
    private final TestServer server = new TestServer();

    private final Items items = new Items(server);

    @BeforeEach
    void createItem() {
        server.installCrds(Item.class);
        items.apply("any", "a", "1");
    }

    @Test
    void standsByUntilTheInstalledOperatorHasStopped(CapturedOutput output) {
        ConfigurableApplicationContext installed = install();
        awaitCardBy("Installed");

        try (var local = startLocal(Local.class);
                installed) {
            TestServer.await(
                    "the advice",
                    () -> output.getOut()
                            .contains("scale the operator's Deployment in the namespace kube-public to zero"));
            assertThat(isLeading(local)).isFalse();
            awaitCardBy("Installed");

            installed.close();

            awaitCardBy("Local");
        }
    }

    @Test
    void yieldsToAnOperatorThatIsInstalledLater() {
        try (var local = startLocal(Local.class)) {
            awaitCardBy("Local");

            try (var installed = install()) {
                TestServer.await("it has yielded", () -> !isLeading(local));
                items.apply("any", "a", "2");
                awaitCardBy("Installed");
            }
        }
    }

    @Test
    void standsByIfItCannotSeeTheLeases(CapturedOutput output) {
        try (var local = startLocal(Local.class, Developer.class)) {
            TestServer.await("the advice", () -> output.getOut().contains("it may not list Leases"));

            assertThat(isLeading(local)).isFalse();
            assertThat(items.find(ConfigMap.class, "a")).isEmpty();
        }
    }

    private ConfigurableApplicationContext install() {
        return server.startApplication(
                List.of(Installed.class),
                "davit.operator.leader-election.enabled=true",
                "davit.operator.leader-election.lease-name=another-name",
                "davit.operator.leader-election.lease-namespace=kube-public",
                "davit.operator.leader-election.lease-duration=4s",
                "davit.operator.leader-election.renew-deadline=3s",
                "davit.operator.leader-election.retry-period=200ms");
    }

    private ConfigurableApplicationContext startLocal(Class<?>... beans) {
        return server.startApplication(List.of(beans), "davit.operator.leader-election.retry-period=200ms");
    }

    private static boolean isLeading(ConfigurableApplicationContext application) {
        return application.getBean(Operators.class).clusters().stream().anyMatch(cluster -> cluster.isLeading());
    }

    private void awaitCardBy(String build) {
        server.awaitObject(
                ConfigMap.class, "a", card -> build.equals(card.getData().get("by")));
    }
}
