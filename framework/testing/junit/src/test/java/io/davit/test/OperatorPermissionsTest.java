package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

@OperatorTest
class OperatorPermissionsTest {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import({Logins.class, Curious.class})
    static class Application {}

    @Operator(name = "logins", selector = "example.com/login=yes")
    static class Logins {
        @Desired
        Secret login(ConfigMap user) {
            return new SecretBuilder()
                    .addToStringData("user", user.getData().get("user"))
                    .build();
        }
    }

    /** Handles forbidden requests without failing. */
    @RbacRule(
            resources = "services",
            verbs = {"get", "list"})
    static class Curious {

        private final KubernetesClient client;

        Curious(KubernetesClient client) {
            this.client = client;
        }

        void readOtherNamespace(String namespace) {
            assertThatThrownBy(() -> client.services()
                            .inNamespace(namespace)
                            .withName("web")
                            .get())
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            rejection -> assertThat(rejection.getCode()).isEqualTo(403));
        }

        void sendRequests() {
            client.services().withName("web").get();
            try {
                client.endpoints().withName("web").get();
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).isEqualTo(403);
            }
        }
    }

    private static final String DENIAL_PATTERN =
            "Curious.sendRequests \\(OperatorPermissionsTest.java:\\d+\\) may not get endpoints:"
                    + " no method returns or references them; reference them in a @Related method,"
                    + " or add @RbacRule\\(resources = \"endpoints\", verbs = \"get\"\\) to Curious";

    @Test
    void describesDeniedRequestWithSuggestedRbacRule(@Autowired Curious curious, @Autowired TestRun run) {
        curious.sendRequests();

        assertThat(run.operators().describeDeniedRequests())
                .singleElement()
                .asString()
                .matches(DENIAL_PATTERN);
        assertThat(run.operators().describeDeniedRequests()).isEmpty();
    }

    @Test
    void waitsFailOnTheFirstDeniedRequest(@Autowired Curious curious, TestCluster cluster) {
        curious.sendRequests();

        assertThatThrownBy(() -> cluster.await(Secret.class, "nobody-makes-it"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("may not get endpoints");
    }

    @Test
    void revokesClusterWideAccessAfterFaultExploration(
            @Autowired Curious curious, @Autowired TestRun run, @Autowired ConfigurableApplicationContext context) {
        ApplicationUnderFaults.of(OperatorPermissionsTest.class, context, List.of())
                .close();

        curious.readOtherNamespace("default");
        assertThat(run.operators().describeDeniedRequests())
                .singleElement()
                .asString()
                .contains("may not get services outside of the watched namespaces");
    }

    @Test
    void requestThatOutlivesItsFaultRunIsNotAMissingPermission(
            @Autowired Curious curious, @Autowired TestRun run, @Autowired ConfigurableApplicationContext context) {
        String runNamespace = TestNamespace.nameFor(OperatorPermissionsTest.class);
        try (var application = ApplicationUnderFaults.of(OperatorPermissionsTest.class, context, List.of())) {
            application.permissions().requestLog().addNamespace(runNamespace);
        }

        curious.readOtherNamespace(runNamespace);

        assertThat(run.operators().describeDeniedRequests()).isEmpty();
    }

    @Test
    void injectedClientHasAdminPermissions(KubernetesClient client, TestCluster cluster) {
        assertThat(client.endpoints().inAnyNamespace().list().getItems()).isNotNull();
        cluster.apply("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: jane, labels: {example.com/login: "yes"}}
                data: {user: jane}
                """);
        cluster.await(Secret.class, "jane");
        cluster.awaitIdle();
    }

    @AfterAll
    static void reportsUnusedPermissions(TestCluster cluster) {
        assertThat(cluster.unusedPermissions())
                .contains("list services (Curious, @RbacRule)", "delete secrets (Logins.login)")
                .noneMatch(
                        permission -> permission.startsWith("create secrets") || permission.contains("get services"));
    }

    @Test
    void failureSaysThatTheOperatorsAreLimitedToTheTestsNamespaces(TestCluster cluster, @Autowired TestRun run) {
        FailureDiagnostics diagnostics = new FailureDiagnostics(run);

        assertThat(diagnostics.describe(new ObjectRef("v1", "Secret", "default", "login")))
                .contains("The operators do not reconcile resources in namespace default");
        assertThat(diagnostics.describe(new ObjectRef("v1", "Secret", cluster.namespace(), "login")))
                .doesNotContain("do not reconcile");
    }
}
