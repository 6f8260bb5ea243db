package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.davit.admission.application.AdmissionTestCluster.Response;
import io.davit.admission.application.WebhookInstallation.Replica;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.pki.ServerIdentity;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.davit.webhook.Webhooks;
import io.davit.webhook.registration.Watchdog;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReviewBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ways in which policy engines have locked clusters, each with a policy that fails closed. {@code -Ddavit.test.kubeconfig} replays them against that
 * cluster, whose API server has to reach this machine as {@code -Ddavit.webhook.host}.
 */
@Tag("e2e")
class FailClosedRecoveryTest {

    private static final String KUBECONFIG = System.getProperty("davit.test.kubeconfig", "");
    private static final String[] FAIL_CLOSED_ARGS = {
        "--davit.admission.ready.image-tags=Deny",
        "--davit.admission.scan.enabled=false",
        "--davit.webhook.watchdog=true"
    };

    private final String serviceNamespace = "guard-" + Long.toString(System.nanoTime(), 36);
    private final String workloadNamespace = serviceNamespace + "-shop";
    private final Store store = MemoryStore.create();
    private final Keyring keyring = AdmissionTestCluster.createKeyring();
    private AdmissionTestCluster cluster = KUBECONFIG.isEmpty()
            ? AdmissionTestCluster.start(store, keyring, options -> options)
            : AdmissionTestCluster.of(Path.of(KUBECONFIG));
    private final WebhookInstallation installation =
            new WebhookInstallation(cluster, serviceNamespace, serviceNamespace, "policies");

    FailClosedRecoveryTest() throws IOException {
        cluster.ensureNamespace(workloadNamespace);
    }

    @AfterEach
    void cleanUp() throws IOException {
        installation.close();
        webhookConfiguration().delete();
        cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName(serviceNamespace)
                .delete();
        List.of(serviceNamespace, workloadNamespace)
                .forEach(name -> cluster.client().namespaces().withName(name).delete());
        cluster.close();
    }

    @Test
    void recoversAfterAllNodesRestart() throws IOException {
        Stream.of(installation.start(FAIL_CLOSED_ARGS), installation.start(FAIL_CLOSED_ARGS))
                .toList()
                .forEach(installation::kill);
        assertThat(dryRunDeployment(workloadNamespace, "nginx:1.29").message()).contains("failed calling webhook");
        assertThat(dryRunDeployment("kube-system", "network").isOk()).isTrue();
        assertThat(dryRunDeployment(serviceNamespace, "policies").isOk()).isTrue();

        installation.start(FAIL_CLOSED_ARGS);
        awaitEnforced();
    }

    @Test
    void keepsWebhooksUnregisteredWhileReplicasAreUnreachable() throws Exception {
        Replica replica = installation.start(FAIL_CLOSED_ARGS);
        installation.isolate(replica);
        Watchdog watchdog =
                new Watchdog(cluster.client(), serviceNamespace, serviceNamespace, Duration.ZERO, Clock.systemUTC());
        AdmissionTestCluster.await("the withdrawal", () -> {
            watchdog.look();
            return dryRunDeployment(workloadNamespace, "nginx").isOk();
        });
        Webhooks webhooks = replica.context().getBean(Webhooks.class);
        AdmissionTestCluster.await(
                "the time", () -> webhooks.lastUnregisteredAt().isPresent());
        AdmissionTestCluster.await(
                "a trial", () -> webhooks.lastError().orElse("").contains("the connectivity check failed"));

        assertThat(dryRunDeployment(workloadNamespace, "nginx").isOk()).isTrue();
        assertThat(replica.get("/actuator/prometheus")).contains("davit_webhook_registered 0.0");

        installation.reconnect(replica);
        awaitEnforced();
    }

    @Test
    void recoversFromCertificatesThatExpiredWhileDown() throws IOException {
        installation.kill(installation.start(FAIL_CLOSED_ARGS));
        replaceCertificates(Clock.offset(Clock.systemUTC(), Duration.ofDays(-20 * 365)));

        installation.start(FAIL_CLOSED_ARGS);

        awaitEnforced();
    }

    @Test
    void recoversWhenTheCaIsReplaced() throws IOException {
        List<Replica> replicas = List.of(installation.start(FAIL_CLOSED_ARGS), installation.start(FAIL_CLOSED_ARGS));
        String bundle = replaceCertificates(Clock.systemUTC());
        AdmissionTestCluster.await(
                "trust in the new authority",
                () -> webhookConfiguration().get().getWebhooks().stream()
                        .allMatch(entry -> entry.getClientConfig().getCaBundle().equals(bundle)));

        for (Replica alone : replicas) {
            replicas.forEach(installation::isolate);
            installation.reconnect(alone);
            awaitEnforced();
        }
    }

    @Test
    void restoresDeletedOrEditedWebhookConfiguration() throws IOException {
        installation.start(FAIL_CLOSED_ARGS);
        webhookConfiguration().delete();
        AdmissionTestCluster.await(
                "the configuration", () -> webhookConfiguration().get() != null);
        awaitEnforced();

        webhookConfiguration()
                .patch(PatchContext.of(PatchType.JSON), "[{\"op\":\"remove\",\"path\":\"/webhooks/0/rules\"}]");
        AdmissionTestCluster.await(
                "the rules",
                () -> webhookConfiguration().get().getWebhooks().stream()
                        .noneMatch(entry -> entry.getRules().isEmpty()));
        awaitEnforced();
    }

    @Test
    void enforcesPoliciesWithoutErrorsDuringRollingUpgrade(@TempDir Path directory) throws Exception {
        List<Replica> old = List.of(installation.start(FAIL_CLOSED_ARGS), installation.start(FAIL_CLOSED_ARGS));
        Files.writeString(directory.resolve("label.yaml"), Examples.TEAM_LABEL_POLICY);
        AtomicBoolean upgrading = new AtomicBoolean(true);
        CompletableFuture<Set<String>> verdicts = CompletableFuture.supplyAsync(() -> {
            Set<String> seen = new TreeSet<>();
            while (upgrading.get()) {
                seen.add("good: "
                        + dryRunDeployment(workloadNamespace, "nginx:1.29").message());
                seen.add("bad: " + dryRunDeployment(workloadNamespace, "nginx").code());
            }
            return seen;
        });
        try {
            for (Replica replica : old) {
                installation.start(Stream.concat(
                                Stream.of(FAIL_CLOSED_ARGS), Stream.of("--davit.admission.directory=" + directory))
                        .toArray(String[]::new));
                installation.stop(replica);
            }
        } finally {
            upgrading.set(false);
        }

        assertThat(verdicts.get()).containsExactly("bad: 422", "good: ");
        assertThat(dryRunDeployment(workloadNamespace, "nginx:1.29")
                        .body()
                        .at("/metadata/labels/team")
                        .asString())
                .isEqualTo("unknown");
    }

    @Test
    void recoversWhenTheApiServerStartsFirst(@TempDir Path directory) throws IOException {
        assumeTrue(KUBECONFIG.isEmpty(), "a given cluster is not restarted");
        Files.writeString(directory.resolve("nothing.yaml"), """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: nothing}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: ["*"]}]
                  validations: [{expression: "true"}]
                """);
        String[] arguments = Stream.concat(
                        Stream.of(FAIL_CLOSED_ARGS), Stream.of("--davit.admission.directory=" + directory))
                .toArray(String[]::new);
        installation.kill(installation.start(arguments));
        cluster.close();

        cluster = AdmissionTestCluster.start(store, keyring, options -> options);

        assertThat(cluster.client()
                        .authorization()
                        .v1()
                        .selfSubjectRulesReview()
                        .create(new SelfSubjectRulesReviewBuilder()
                                .withNewSpec(workloadNamespace)
                                .build()))
                .isNotNull();
        cluster.createOrFail(
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: leader, namespace: %s}}"
                        .formatted(workloadNamespace));
        try (KubernetesClient node = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(cluster.config(workloadNamespace))
                        .withImpersonateUsername("system:node:one")
                        .withImpersonateGroups("system:nodes", "system:masters")
                        .build())
                .build()) {
            node.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("one")
                            .endMetadata()
                            .build())
                    .create();
        }
        assertThat(dryRunDeployment(workloadNamespace, "nginx:1.29").message()).contains("failed calling webhook");
        try (WebhookInstallation again =
                new WebhookInstallation(cluster, serviceNamespace, serviceNamespace, "policies")) {
            again.start(arguments);
            awaitEnforced();
        }
    }

    @Test
    void staysClosedAfterTheLastReplicaStops() throws IOException {
        installation.stop(installation.start(FAIL_CLOSED_ARGS));
        assertThat(dryRunDeployment(workloadNamespace, "nginx:1.29").message()).contains("failed calling webhook");
    }

    private void awaitEnforced() {
        AdmissionTestCluster.await(
                "a refusal",
                () -> dryRunDeployment(workloadNamespace, "nginx").message().endsWith("(image-tags)"));
        AdmissionTestCluster.await(
                "an admission",
                () -> dryRunDeployment(workloadNamespace, "nginx:1.29").isOk());
    }

    private Response dryRunDeployment(String namespace, String image) {
        return cluster.dryRun(Examples.deployment(namespace, "web", image));
    }

    private Resource<ValidatingWebhookConfiguration> webhookConfiguration() {
        return cluster.client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(serviceNamespace);
    }

    /** Answers the bundle of the new authority. */
    private String replaceCertificates(Clock clock) {
        ServerIdentity identity =
                ServerIdentity.create("other", HostNames.of(List.of("policies." + serviceNamespace + ".svc")), clock);
        cluster.client()
                .secrets()
                .inNamespace(serviceNamespace)
                .withName(serviceNamespace + "-webhook")
                .edit(secret -> new SecretBuilder(secret)
                        .withData(null)
                        .withStringData(identity.toPem())
                        .build());
        return Base64.getEncoder()
                .encodeToString(Pem.certificates(identity.authorities()).getBytes(StandardCharsets.US_ASCII));
    }
}
