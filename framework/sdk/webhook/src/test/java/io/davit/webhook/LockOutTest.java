package io.davit.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Check;
import io.davit.operator.Stalled;
import io.davit.operator.Webhook;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.plan.WebhookPlan;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.webhook.certificate.InMemoryCertificates;
import io.davit.webhook.registration.NamespaceScope;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.registration.WebhookEntries;
import io.davit.webhook.registration.WebhookLocation;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ConstraintCheck;
import io.davit.webhook.review.ConversionReviews;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Known ways in which admission webhooks have locked out clusters, and how Davit prevents each. */
@Timeout(120)
class LockOutTest {

    private static ApiServer server;
    private static KubernetesClient client;
    private static GeneratedInstallation installation;
    private static KubernetesClient replicaClient;
    private static final HostNames HOST_NAMES = HostNames.of(List.of("127.0.0.1", "policies-webhook.guard.svc"));

    /** A policy that fails closed. */
    @Webhook(name = "image-policy", failurePolicy = FailurePolicy.Fail)
    static class ImagePolicy {

        @Check
        void tagged(Pod pod) throws InterruptedException {
            String image = pod.getSpec().getContainers().getFirst().getImage();
            if (image.equals("deep")) {
                throw new StackOverflowError("too deep");
            }
            if (image.equals("slow")) {
                new CountDownLatch(1).await();
            }
            if (!image.contains(":")) {
                throw new Stalled("NoTag", "spec.containers[0].image: '%s' has no tag".formatted(image));
            }
        }
    }

    private final List<AdmissionWebhook> policyWebhooks =
            AdmissionWebhook.of(Map.of(), Map.of(WebhookPlan.of(ImagePolicy.class), new ImagePolicy()));

    @BeforeAll
    static void startServer() {
        server = new ApiServer();
        client = server.client();
        List.of("kube-system", "kube-node-lease", "guard", "shop").forEach(server::createNamespaceIfAbsent);
        installation = GeneratedInstallation.of(server, "guard", "policies", ImagePolicy.class);
        replicaClient = installation.newClient();
    }

    @AfterEach
    void cleanUp() {
        client.admissionRegistration().v1().validatingWebhookConfigurations().delete();
        client.admissionRegistration().v1().mutatingWebhookConfigurations().delete();
        client.pods().inAnyNamespace().delete();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** A process outside the cluster has the credentials of its developer, and removes its configurations. */
    private Registration newLocalRegistration(int port, Set<String> crdNames) {
        return newRegistration(client, new WebhookLocation.OutOfCluster("127.0.0.1", port), crdNames);
    }

    private Registration newRegistration(KubernetesClient caller, WebhookLocation location, Set<String> crdNames) {
        return new Registration(
                caller,
                server.json().mapper(),
                installation.configurationName(),
                "guard",
                location,
                WebhookEntries.create(policyWebhooks.getFirst(), NamespaceScope.of(Set.of(), List.of("guard"))),
                crdNames);
    }

    /** Starts a replica in its own namespace, {@code guard}. */
    private Webhooks startWebhooks() {
        return start(port -> newRegistration(
                replicaClient,
                new WebhookLocation.InCluster("guard", installation.service(), port, "replica"),
                Set.of()));
    }

    private Webhooks startLocalWebhooks() {
        return start(port -> newLocalRegistration(port, Set.of()));
    }

    private Webhooks start(IntFunction<Registration> registration) {
        Webhooks webhooks = newWebhooks(Duration.ofSeconds(30), registration);
        webhooks.start();
        return webhooks;
    }

    private Webhooks newWebhooks(Duration startTimeout, IntFunction<Registration> registration) {
        return new Webhooks(
                new Webhooks.Settings(true, "127.0.0.1", 0, startTimeout, Duration.ofMillis(50), Duration.ZERO),
                () -> new InMemoryCertificates(
                        ServerIdentity.create("policies", HOST_NAMES, Clock.systemUTC()),
                        HOST_NAMES,
                        Duration.ofMinutes(1),
                        Clock.systemUTC()),
                new WebhookDispatcher(
                        policyWebhooks,
                        List.of(),
                        new AdmissionReviews(server.json().mapper(), ConstraintCheck.none()),
                        new ConversionReviews(server.json().mapper()),
                        new SimpleMeterRegistry()),
                registration);
    }

    /** Leaves webhook configurations without a server, because a webhook that fails closed stays registered. */
    private void leaveStaleRegistration() {
        startWebhooks().stop();
    }

    private static Pod createPod(String namespace, String image) {
        return client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName("pod-")
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("main")
                        .withImage(image)
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
    }

    /** Otherwise the webhook's own pods could not start. */
    @Test
    void admitsPodsInExemptNamespacesWhileWebhookIsDown() {
        leaveStaleRegistration();
        assertThatThrownBy(() -> createPod("shop", "nginx:1.29"))
                .hasMessageContaining("failed calling webhook \"image-policy.pods.core\"");

        assertThat(createPod("kube-system", "network")).isNotNull();
        assertThat(createPod("guard", "policies")).isNotNull();
        Webhooks again = startWebhooks();

        assertThat(createPod("shop", "nginx:1.29")).isNotNull();
        assertThatThrownBy(() -> createPod("shop", "nginx")).hasMessageContaining("'nginx' has no tag");
        again.stop();
    }

    /** A registration without a server would reject all matching writes. */
    @Test
    void staysRegisteredOnlyWhileAReplicaServes() {
        assertThatThrownBy(() -> newLocalRegistration(1, Set.of())
                        .ensureRegistered(ServerIdentity.create("policies", HOST_NAMES, Clock.systemUTC())
                                .authorities()))
                .hasMessageStartingWith("the connectivity check failed: ")
                .hasMessageContaining("https://127.0.0.1:1/trial");
        assertThat(createPod("shop", "nginx")).isNotNull();

        Webhooks webhooks = startLocalWebhooks();
        assertThatThrownBy(() -> createPod("shop", "nginx")).hasMessageContaining("'nginx' has no tag");
        webhooks.stop();
        assertThat(createPod("shop", "nginx")).isNotNull();
        assertThat(client.admissionRegistration()
                        .v1()
                        .validatingWebhookConfigurations()
                        .list()
                        .getItems())
                .isEmpty();
    }

    /** Only some webhooks are registered, because one CRD is missing. */
    @Test
    void removesPartialRegistrationOnStop() {
        Webhooks webhooks = newWebhooks(Duration.ZERO, port -> newLocalRegistration(port, Set.of("ships.example.com")));
        webhooks.start();
        var left = client.admissionRegistration().v1().validatingWebhookConfigurations();
        left.withName(installation.configurationName())
                .waitUntilCondition(
                        configuration -> configuration != null
                                && configuration.getWebhooks().stream()
                                        .anyMatch(each -> each.getName().equals("image-policy.pods.core")),
                        30,
                        TimeUnit.SECONDS);
        assertThat(webhooks.isRegistered()).isFalse();

        webhooks.stop();

        assertThat(left.list().getItems()).isEmpty();
        assertThat(createPod("shop", "nginx")).isNotNull();
    }

    @Test
    void enforcesWebhookImmediatelyAfterRestart() {
        Webhooks webhooks = startLocalWebhooks();
        webhooks.stop();
        assertThat(createPod("shop", "nginx")).isNotNull();
        webhooks.start();
        assertThatThrownBy(() -> createPod("shop", "nginx")).hasMessageContaining("'nginx' has no tag");
        webhooks.stop();
    }

    /** Otherwise namespaces would stay terminating, because finalizers could not be removed. */
    @Test
    void deletionsCompleteWhileTheWebhookIsDown() {
        Pod pod = createPod("shop", "nginx:1.29");
        pod.getMetadata().setFinalizers(List.of("example.com/wait"));
        client.resource(pod).update();
        leaveStaleRegistration();
        var deletion =
                client.pods().inNamespace("shop").withName(pod.getMetadata().getName());
        deletion.delete();
        deletion.edit(deleted -> {
            deleted.getMetadata().setFinalizers(List.of());
            return deleted;
        });
        assertThat(deletion.waitUntilCondition(gone -> gone == null, 10, TimeUnit.SECONDS))
                .isNull();
    }

    /** Otherwise node heartbeats would be rejected, and the nodes replaced repeatedly. */
    @Test
    void admitsSystemNamespaceWritesWhileWebhookIsDown() {
        leaveStaleRegistration();
        for (String namespace : List.of("kube-system", "kube-node-lease")) {
            assertThatCode(() -> createPod(namespace, "anything")).doesNotThrowAnyException();
        }
    }

    /** A report for each denial could fill the store. */
    @Test
    void doesNotWriteToStoreOnDenial() {
        Webhooks webhooks = startWebhooks();
        String before = currentResourceVersion();
        for (int i = 0; i < 20; i++) {
            assertThatThrownBy(() -> createPod("shop", "nginx")).hasMessageContaining("has no tag");
        }
        assertThat(currentResourceVersion()).isEqualTo(before);
        webhooks.stop();
    }

    private static String currentResourceVersion() {
        return client.pods().inAnyNamespace().list().getMetadata().getResourceVersion();
    }

    /** With a wrong CA bundle, the API server does not trust the webhook. */
    @Test
    void repairsTheCaBundle() {
        Webhooks webhooks = startWebhooks();
        var configuration = client.admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(installation.configurationName());
        String right = caBundle(configuration.get().getWebhooks());
        configuration.edit(changed -> {
            changed.getWebhooks().getFirst().getClientConfig().setCaBundle("bm9uZQ==");
            return changed;
        });
        configuration.waitUntilCondition(
                repaired -> repaired != null && caBundle(repaired.getWebhooks()).equals(right), 20, TimeUnit.SECONDS);
        assertThat(createPod("shop", "nginx:1.29")).isNotNull();
        webhooks.stop();
    }

    private static String caBundle(List<ValidatingWebhook> webhooks) {
        return webhooks.isEmpty() ? "" : webhooks.getFirst().getClientConfig().getCaBundle();
    }

    /** Otherwise the error would not identify the slow webhook. */
    @Tag("slow")
    @Test
    void reportsASlowCheckBeforeTheApiServerTimesOut() {
        Webhooks webhooks = startWebhooks();
        assertThatThrownBy(() -> createPod("shop", "slow"))
                .hasMessageContaining("failed calling webhook \"image-policy.pods.core\"")
                .hasMessageContaining("the webhook did not respond within 2700 ms");
        webhooks.stop();
    }

    @Test
    void reportsAStackOverflowInACheck() {
        Webhooks webhooks = startWebhooks();
        assertThatThrownBy(() -> createPod("shop", "deep"))
                .hasMessageContaining("image-policy.pods.core failed: java.lang.StackOverflowError: too deep");
        webhooks.stop();
    }
}
