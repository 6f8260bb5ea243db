package io.davit.e2e.versions;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the versions sample through its releases and each allowed rollback, with the permissions of its chart, while
 * clients apply manifests in both versions. {@code -Ddavit.versions.seed} selects the manifests.
 */
@Tag("e2e")
class ApiVersionsIT {
    private static final long SEED = Long.getLong("davit.versions.seed", 1);
    private static final List<Integer> HISTORY = List.of(0, 1, 0, 1, 2, 1, 2, 3, 2, 3);
    private static final int EDITS_PER_RELEASE = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String CONTROLLERS = "--controllers garbage-collector-controller,serviceaccount-controller";
    private static final List<SampleRelease> RELEASES = new ArrayList<>();

    @BeforeAll
    static void buildReleases(@TempDir Path builds) throws Exception {
        RELEASES.clear();
        for (int number = 0; number <= 3; number++) {
            RELEASES.add(new SampleRelease(number, builds.resolve("release-" + number)).build());
        }
    }

    @Test
    void losesNoValueAndBlocksNoClientOnKubernetes(@TempDir Path data) throws Exception {
        String script = Checkout.scriptPath("control-plane");
        try {
            Checkout.newTerminal()
                    .run("CONTROLLER_FLAGS=%s %s up %s".formatted(quote(CONTROLLERS), script, quote(data)));
            replayHistory(data.resolve("kubeconfig"));
        } finally {
            Checkout.newTerminal().run(script + " down " + quote(data));
        }
    }

    @Test
    void losesNoValueAndBlocksNoClientOnDavit(@TempDir Path data) throws Exception {
        try (RunningCommand davit = Checkout.newTerminal()
                .start(
                        "exec %s up --data %s --port 0 --nodes 0 --no-console --load-balancer-range none --backup-dir none %s"
                                .formatted(Checkout.DAVIT_COMMAND, quote(data), CONTROLLERS))) {
            davit.awaitLine("export KUBECONFIG");
            replayHistory(data.resolve("kubeconfig"));
        }
    }

    private static void replayHistory(Path kubeconfig) throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setRequestRetryBackoffLimit(0);
        config.setRequestTimeout(60_000);
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            new Scenario(kubeconfig, client, new CronJobClients(client, SEED)).run();
        }
    }

    private record Scenario(Path kubeconfig, KubernetesClient client, CronJobClients clients) {
        void run() throws Exception {
            kubectl("create namespace operator");
            install(RELEASES.getFirst());
            Path identity = createOperatorKubeconfig();
            createTroubledResources();
            for (int step = 0; step < HISTORY.size(); step++) {
                SampleRelease release = RELEASES.get(HISTORY.get(step));
                install(release);
                try (RunningCommand operator = release.start(identity)) {
                    operator.awaitLine("running");
                    try {
                        use(release, step == HISTORY.indexOf(release.number()), operator);
                        if (step == HISTORY.size() - 1) {
                            deleteEverything();
                        }
                    } catch (AssertionError | RuntimeException e) {
                        throw new AssertionError(
                                "seed %d, after the releases %s: %s%n%s"
                                        .formatted(
                                                SEED,
                                                HISTORY.subList(0, step + 1),
                                                e.getMessage(),
                                                Files.readString(operator.outputFile())),
                                e);
                    }
                }
            }
        }

        private void install(SampleRelease release) throws Exception {
            // The operator runs outside the cluster, and replaces the Service of the conversion webhook with its URL.
            CustomResourceDefinition crd = client.resources(CustomResourceDefinition.class)
                    .load(release.manifest("crds.yaml").toFile())
                    .item();
            client.resource(crd).createOr(existing -> existing.update());
            kubectl("apply -f " + quote(release.manifest("operator.yaml")));
            eventually(() -> assertThat(client.getApiGroup("batch.example.com").getVersions())
                    .map(version -> version.getVersion())
                    .hasSameElementsAs(release.servedVersions()));
        }

        /** Outside a cluster, the operator also creates and deletes its webhook configurations. */
        private Path createOperatorKubeconfig() throws Exception {
            String account = client.apps()
                    .deployments()
                    .inNamespace("operator")
                    .list()
                    .getItems()
                    .getFirst()
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .getServiceAccountName();
            kubectl(
                    "create clusterrole registration --verb='*' --resource=validatingwebhookconfigurations,mutatingwebhookconfigurations,leases");
            kubectl("create clusterrolebinding registration --clusterrole=registration --serviceaccount=operator:"
                    + account);
            Path file = Files.copy(kubeconfig, kubeconfig.resolveSibling("operator.kubeconfig"));
            String token = kubectl("create token -n operator " + account).strip();
            Checkout.newTerminal()
                    .run(
                            "kubectl --kubeconfig %1$s config set-credentials operator --token %2$s && kubectl --kubeconfig %1$s config set-context --current --user operator --namespace operator"
                                    .formatted(quote(file), token));
            return file;
        }

        /** These are older than the admission webhook, which would reject some of them. */
        private void createTroubledResources() throws Exception {
            clients.apply(clients.newManifest("stalled", "v1").with("schedule", "61  * * * *"));
            clients.apply(clients.newManifest("unconvertible", "v1").with("schedule", "at noon"));
            clients.apply(clients.newManifest("paused", "v1"));
            kubectl("annotate cronjobs.batch.example.com paused davit.io/paused=true");
            kubectl("create job dependent --image=busybox");
            dependent().edit(job -> {
                job.addOwnerReference(clients.resources("v1").withName("paused").require());
                return job;
            });
        }

        private void use(SampleRelease release, boolean isFirstTime, RunningCommand operator) {
            List<String> versions = release.servedVersions();
            eventually(() -> versions.forEach(
                    version -> assertThat(clients.resources(version).list().getItems())
                            .flatMap(each -> each.getMetadata().getManagedFields())
                            .allMatch(entry -> versions.stream().anyMatch(entry.getApiVersion()::endsWith))));
            clients.verify(versions);
            clients.applyUnchanged(versions);
            if (isFirstTime && release.number() == 1) {
                clients.apply(clients.newManifest("unreadable", "v2")
                        .with("contacts", List.of(Map.of("team", "a", "address", "not a URI"))));
            }
            if (isFirstTime && release.number() == 2) {
                awaitReason(release, "unconvertible", "Unreadable");
                eventually(() -> assertThat(operator.outputFile())
                        .content()
                        .contains("could not be migrated, such as default/unconvertible"));
                assertThat(storedVersions()).contains("v1");
                clients.verify(versions);
                clients.apply(clients.newManifest("unconvertible", "v1"));
            }
            for (int i = 0; i < EDITS_PER_RELEASE; i++) {
                clients.editOne(versions);
            }
            Await.atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                clients.applyUnchanged(versions);
                return storedVersions().equals(List.of(release.storageVersion()));
            });
            clients.labelAll(versions);
            clients.verify(versions);
            verifyReconciled(release);
        }

        private void verifyReconciled(SampleRelease release) {
            awaitReason(release, "stalled", "InvalidSchedule");
            if (release.number() >= 2) {
                awaitReason(release, "unreadable", "Unreadable");
            }
            eventually(() -> assertThat(
                            clients.resources(release.storageVersion()).list().getItems())
                    .filteredOn(each -> each.getMetadata().getName().startsWith("edited"))
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(readyCondition(each))
                            .containsEntry("status", "True")
                            .containsEntry(
                                    "observedGeneration",
                                    each.getMetadata().getGeneration().intValue())));
            assertThat(dependent()
                            .require()
                            .getMetadata()
                            .getOwnerReferences()
                            .getFirst()
                            .getApiVersion())
                    .endsWith(release.storageVersion());
        }

        private void deleteEverything() {
            clients.resources("v2").delete();
            eventually(() -> {
                assertThat(clients.resources("v2").list().getItems()).isEmpty();
                assertThat(dependent().get()).isNull();
            });
            crd().delete();
            eventually(() -> assertThat(crd().get()).isNull());
        }

        private void awaitReason(SampleRelease release, String name, String reason) {
            eventually(() -> assertThat(readyCondition(clients.resources(release.storageVersion())
                            .withName(name)
                            .require()))
                    .containsEntry("reason", reason));
        }

        private static Map<String, Object> readyCondition(GenericKubernetesResource resource) {
            return Stream.ofNullable(resource.<List<Map<String, Object>>>get("status", "conditions"))
                    .flatMap(List::stream)
                    .filter(each -> "Ready".equals(each.get("type")))
                    .findFirst()
                    .orElse(Map.of());
        }

        private List<String> storedVersions() {
            return crd().require().getStatus().getStoredVersions();
        }

        private Resource<CustomResourceDefinition> crd() {
            return client.resources(CustomResourceDefinition.class).withName("cronjobs.batch.example.com");
        }

        private Resource<Job> dependent() {
            return client.resources(Job.class).inNamespace("default").withName("dependent");
        }

        private String kubectl(String arguments) throws Exception {
            return Checkout.newTerminal()
                    .run("kubectl --kubeconfig %s --cache-dir= %s".formatted(quote(kubeconfig), arguments));
        }

        private static void eventually(Runnable assertion) {
            Await.atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptions()
                    .untilAsserted(assertion::run);
        }
    }
}
