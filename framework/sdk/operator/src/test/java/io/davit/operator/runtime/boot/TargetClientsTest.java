package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.davit.operator.client.TargetClients;
import io.davit.operator.runtime.Operators;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class TargetClientsTest extends TargetFixture {

    private static final String PLACEMENTS = OPERATOR + "/target-placements";

    private KubernetesClient clientFor(String name) {
        return bean(TargetClients.class).forResource(site(name).require());
    }

    private static void assertFails(int code, String message, ThrowingCallable call) {
        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(call)
                .withMessageContaining(message)
                .satisfies(e -> assertThat(e.getStatus().getCode()).isEqualTo(code));
    }

    @Test
    void onlyReadsAndOnlyInTheMappedNamespace() {
        start(Sites.class);
        createReady("shop", "eu");

        try (KubernetesClient client = clientFor("shop")) {
            assertThat(client.genericKubernetesResources("v1", "ConfigMap")
                            .withName("shop")
                            .get())
                    .isNotNull();
            ConfigMap page = client.configMaps().withName("shop").require();
            assertThat(page.getMetadata().getNamespace()).isEqualTo("tenant-default");
            List.<ThrowingCallable>of(
                            () -> client.resource(page).delete(),
                            () -> client.resource(page).update(),
                            () -> client.secrets()
                                    .inNamespace("tenant-default-2")
                                    .list(),
                            () -> client.secrets().inAnyNamespace().list(),
                            () -> client.namespaces().withName("kube-system").get(),
                            () -> client.secrets()
                                    .withName("../../kube-system/secrets")
                                    .get(),
                            () -> client.raw("/api/v1/namespaces/tenant-default/%2e%2e/kube-system"),
                            () -> client.raw("/api/v1/namespaces/tenant-default/pods/shop/exec"),
                            () -> client.raw("/api/v1/namespaces/tenant-default/services/shop/proxy/status"))
                    .forEach(call -> assertFails(403, "can only read in the namespace tenant-default", call));
        }

        assertThat(clientFor("shop").configMaps().withName("shop").get())
                .as("after a close")
                .isNotNull();
    }

    @Test
    void followsTheRecordedTargetAndNotTheSpec() {
        start(Sites.class);
        createReady("shop", "eu");
        patch("shop", "{'spec': {'note': 'us'}}");
        awaitCondition("shop", "TargetChanged");
        assertThat(clientFor("shop").configMaps().withName("shop").get()).isNotNull();

        Site beforeMove = site("shop").require();
        confirmMove("shop", "TargetChanged");
        awaitReady("shop");

        assertThat(textOf(eu, "shop")).isNull();
        assertThat(bean(TargetClients.class)
                        .forResource(beforeMove, "region")
                        .configMaps()
                        .withName("shop")
                        .get())
                .isNotNull();
    }

    @Test
    void takesNoNamespaceFromAnEditedPlacement() {
        start(Sites.class);
        createReady("shop", "eu");

        site("shop").edit(site -> {
            site.getMetadata()
                    .getAnnotations()
                    .compute(PLACEMENTS, (key, value) -> value.replace("tenant-", "tenant-other-"));
            return site;
        });

        assertFails(409, "namespace prefix", () -> clientFor("shop"));
    }

    @Test
    void takesNoCopiedPlacementForProof() {
        start(Sites.class);
        createReady("shop", "eu");
        create("lost", "mars");
        awaitCondition("lost", "UnknownTarget");
        String placements =
                site("shop").require().getMetadata().getAnnotations().getOrDefault(PLACEMENTS, "");

        annotate("lost", PLACEMENTS, placements.replace("\"", "\\\""));

        assertFails(409, "has not placed it in a target", () -> clientFor("lost"));
    }

    @Test
    void saysWhyItCannotRead() {
        start(Sites.class);
        create("lost", "mars");
        awaitCondition("lost", "UnknownTarget");
        assertFails(409, "has not placed it in a target", () -> clientFor("lost"));

        Site lost = lose("lost");
        assertFails(404, "no longer exists", () -> bean(TargetClients.class).forResource(lost));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> bean(TargetClients.class).forResource(lost, "zone"))
                .withMessageContaining("[region]");

        createReady("shop", "eu");
        start(Sites.class, "davit.operator.targets.eu.kubeconfig=" + directory.resolve("missing"));
        awaitCondition("shop", "TargetUnavailable", "is unavailable");
        assertFails(503, "the target eu is unavailable", () -> clientFor("shop"));
    }

    @Test
    void worksOnAStandbyReplica() {
        start(Sites.class);
        createReady("shop", "eu");
        home.client()
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withName("sites")
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity("another-replica")
                        .withLeaseDurationSeconds(Integer.MAX_VALUE)
                        .endSpec()
                        .build())
                .create();

        start(
                Sites.class,
                "davit.operator.leader-election.enabled=true",
                "davit.operator.leader-election.lease-name=sites");
        Operators operators = bean(Operators.class);
        TestServer.await(
                "the targets are connected",
                () -> operators.isStarted()
                        && operators
                                .clusters()
                                .getFirst()
                                .operators()
                                .getFirst()
                                .targets()
                                .isIdle());

        assertThat(clientFor("shop").configMaps().withName("shop").get()).isNotNull();
        assertThat(operators.clusters().getFirst().isLeading()).isFalse();
    }
}
