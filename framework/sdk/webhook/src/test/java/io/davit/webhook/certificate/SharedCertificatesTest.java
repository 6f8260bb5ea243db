package io.davit.webhook.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.pki.HostNames;
import io.davit.webhook.ApiServer;
import io.davit.webhook.Boats;
import io.davit.webhook.GeneratedInstallation;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SharedCertificatesTest {

    private static ApiServer server;
    private static KubernetesClient replicaClient;

    private Resource<Secret> secret;

    private static SharedCertificates newReplica() {
        return new SharedCertificates(
                replicaClient,
                "default",
                "default-pages-webhook",
                HostNames.of(List.of("pages.default.svc")),
                Duration.ofMinutes(10),
                Clock.systemUTC());
    }

    @BeforeEach
    void resetSecret() {
        secret = server.client().secrets().inNamespace("default").withName("default-pages-webhook");
        secret.delete();
    }

    @BeforeAll
    static void start() {
        server = new ApiServer();
        replicaClient = GeneratedInstallation.of(server, "default", "pages", Boats.class)
                .newClient();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void concurrentReplicasServeTheSameCertificate() {
        List<SharedCertificates> replicas =
                Stream.generate(SharedCertificatesTest::newReplica).limit(5).toList();
        CompletableFuture.allOf(replicas.stream()
                        .map(each -> CompletableFuture.runAsync(each::refresh))
                        .toArray(CompletableFuture[]::new))
                .join();
        assertThat(replicas)
                .extracting(SharedCertificates::servingCertificate)
                .containsOnly(replicas.getFirst().servingCertificate());
        assertThat(secret.get().getData()).containsOnlyKeys("ca.crt", "ca.key", "tls.crt", "tls.key");
    }

    /** The chart creates the Secret, so that the RBAC rule can be limited to its name. */
    @Test
    void populatesAPrecreatedSecret() {
        server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("default-pages-webhook")
                        .addToLabels("a", "b")
                        .endMetadata()
                        .build())
                .create();
        newReplica().refresh();
        assertThat(secret.get().getData()).containsKey("tls.crt");
        assertThat(secret.get().getMetadata().getLabels()).containsEntry("a", "b");
    }

    @Test
    void restoresADeletedSecret() {
        SharedCertificates replica = newReplica();
        replica.refresh();
        var credential = replica.servingCertificate();
        secret.delete();
        replica.refresh();
        assertThat(replica.servingCertificate()).isSameAs(credential);
        SharedCertificates other = newReplica();
        other.refresh();
        assertThat(other.servingCertificate()).isEqualTo(credential);
    }

    @Test
    void replacesAnUnreadableSecret() {
        server.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("default-pages-webhook")
                        .endMetadata()
                        .withStringData(Map.of("tls.crt", "nonsense"))
                        .build())
                .create();
        SharedCertificates replica = newReplica();
        replica.refresh();
        assertThat(replica.caBundle()).hasSize(1);
    }
}
