package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.apiserver.DavitServerOptions;
import io.davit.app.server.RunningServer;
import io.davit.app.server.ServerAddresses;
import io.davit.app.up.KubeconfigSecret;
import io.davit.app.up.flags.ControllerNames;
import io.davit.kubelet.KubeletController;
import io.davit.scheduler.autoscaler.ScaleDownDelays;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The charts that are written by hand, with the helm on the PATH. {@code -Ddavit.chart.update} rewrites the golden files. */
@Tag("e2e")
class ChartsTest {

    private static final String OPERATORS_CHART = "../../charts/operators";
    private static final String CONTROL_PLANE_CHART = "../../charts/control-plane";
    private static final Path GOLDEN_DIRECTORY = Path.of("src/test/resources/charts");

    private static final String SCHEDULE_VALUES = " --set backup.backupLocation.spec.directory.path=objects"
            + ",backup.schedules.nightly.schedule=@daily,backup.schedules.nightly.source=strict"
            + ",etcd-snapshot.backupLocation.spec.directory.path=etcd,etcd-snapshot.schedules.main.schedule=@hourly"
            + ",etcd-snapshot.schedules.main.etcd.endpoints={https://127.0.0.1:1}";

    @TempDir
    static Path temp;

    private static RunningServer hostServer;
    private static KubernetesClient client;

    @BeforeAll
    static void start() {
        hostServer = RunningServer.launch(new RunningServer.StartupConfig(
                null,
                true,
                0,
                temp.resolve("kubeconfig"),
                Duration.ofMinutes(5),
                ControllerNames.withSimulatedNodes(
                        ControllerNames.availableControllers(),
                        KubeletController.defaultNodes(2),
                        ScaleDownDelays.DEFAULT),
                null,
                false,
                ServerAddresses.LOOPBACK,
                DavitServerOptions::withServiceAccounts,
                null));
        client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(hostServer.kubeconfig().toFile()))
                .build();
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("strict")
                        .withLabels(Map.of("pod-security.kubernetes.io/enforce", "restricted"))
                        .endMetadata()
                        .build())
                .create();
    }

    @AfterAll
    static void stop() {
        if (hostServer != null) {
            client.close();
            hostServer.close();
        }
    }

    @Test
    void controlPlaneChartMatchesGoldenFile() throws Exception {
        assertGolden(
                "control-plane.yaml",
                runHelm(
                        "template blue " + CONTROL_PLANE_CHART
                                + " --set networkPolicy.enabled=true,global.imageRegistry=registry.example.com,tlsSans={blue.example.com}"));
    }

    /** The parts have golden tests of their own. */
    @Test
    void umbrellaChartMatchesGoldenFileAndSubchartsAreOptional() throws Exception {
        assertGolden(
                "operators.txt",
                String.join("\n", sourceComments(runHelm("template davit " + OPERATORS_CHART))) + "\n");
        for (String part : List.of("backup", "etcd-snapshot", "hpa", "admission-webhooks")) {
            assertThat(sourceComments(
                            runHelm("template davit " + OPERATORS_CHART + " --set " + part + ".enabled=false")))
                    .isNotEmpty()
                    .noneMatch(source -> source.contains("/" + part + "/"));
        }
    }

    @Test
    void globalValuesReachEveryPod() throws Exception {
        String values =
                " --set global.imagePullSecrets={pull},global.priorityClassName=high,global.commonLabels.team=ops";

        for (String chart : List.of(OPERATORS_CHART, CONTROL_PLANE_CHART)) {
            List<HasMetadata> objects = parseManifests(runHelm("template davit " + chart + values));
            assertThat(objects)
                    .allSatisfy(object ->
                            assertThat(object.getMetadata().getLabels()).containsEntry("team", "ops"));
            assertThat(objects.stream().flatMap(ChartsTest::podTemplate))
                    .isNotEmpty()
                    .allSatisfy(pod -> {
                        assertThat(pod.getMetadata().getLabels()).containsEntry("team", "ops");
                        assertThat(pod.getSpec().getImagePullSecrets())
                                .containsExactly(new LocalObjectReference("pull"));
                        assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("high");
                    });
        }
    }

    @Test
    void aggregatedRolesGrantOnlyExpectedWriteAccess() throws Exception {
        List<String> writable = new ArrayList<>();
        for (HasMetadata object : parseManifests(runHelm("template davit " + OPERATORS_CHART))) {
            if (object instanceof ClusterRole role
                    && role.getMetadata().getName().contains("aggregate-to-")) {
                role.getRules().stream()
                        .filter(rule -> !List.of("get", "list", "watch").containsAll(rule.getVerbs()))
                        .forEach(rule -> writable.add(role.getMetadata().getName() + " " + rule.getResources()));
            }
        }

        assertThat(writable)
                .containsExactly(
                        "strict-davit-backup-aggregate-to-admin [backuprundeletions]",
                        "strict-davit-backup-aggregate-to-admin [backupruns]",
                        "strict-davit-backup-aggregate-to-admin [backups]",
                        "strict-davit-backup-aggregate-to-admin [restores]",
                        "strict-davit-hpa-aggregate-to-edit [autoscalers]");
    }

    @Test
    void chartsHaveNoSymlinksAndIncludeTheLicense() throws Exception {
        try (Stream<Path> files = Files.walk(Path.of("../../charts"))) {
            assertThat(files).noneMatch(Files::isSymbolicLink);
        }
        for (String chart : List.of(OPERATORS_CHART, CONTROL_PLANE_CHART)) {
            assertThat(Path.of(chart, "LICENSE")).hasSameTextualContentAs(Path.of("../../LICENSE"));
            assertThat(Path.of("../../NOTICE")).content().startsWith(Files.readString(Path.of(chart, "NOTICE")));
        }
    }

    @Test
    void controlPlaneChartIncludesGeneratedPlatformTemplates() throws Exception {
        assertThat(Path.of(CONTROL_PLANE_CHART, "templates/_platform.tpl"))
                .hasSameTextualContentAs(Path.of("../../charts/backup/templates/_platform.tpl"));
    }

    @Test
    void crdsAndRetainedResourcesDisableArgoCdAndFluxPruning() throws Exception {
        assertThat(parseManifests(runHelm("template davit " + OPERATORS_CHART + SCHEDULE_VALUES
                        + ",admission-webhooks.scan.policyReports=true")))
                .filteredOn(object -> object.getKind().equals("CustomResourceDefinition")
                        || object.getMetadata().getAnnotations().containsKey("helm.sh/resource-policy"))
                .isNotEmpty()
                .allSatisfy(object -> assertThat(object.getMetadata().getAnnotations())
                        .containsEntry("kustomize.toolkit.fluxcd.io/prune", "disabled")
                        .hasEntrySatisfying(
                                "argocd.argoproj.io/sync-options",
                                options -> assertThat(options).contains("Prune=false,Delete=false")));
    }

    @Test
    void helmTemplateOmitsInstalledOrExcludedCrds() throws Exception {
        String reports = "template davit ../../charts/admission-webhooks --set scan.policyReports=true";
        String etcd = "template davit ../../charts/etcd-snapshot --set crds.exclude=";

        assertThat(runHelm(reports + " --api-versions wgpolicyk8s.io/v1alpha2/PolicyReport"))
                .contains("name: clusterpolicyreports.")
                .doesNotContain("name: policyreports.");
        assertThat(runHelm(reports + ",crds.exclude={clusterpolicyreports.wgpolicyk8s.io}"))
                .contains("name: policyreports.")
                .doesNotContain("name: clusterpolicyreports.");
        assertThat(runHelm(etcd + "{backuplocations.davit.io}"))
                .contains("name: etcdsnapshots.")
                .doesNotContain("name: backuplocations.");
        assertThatThrownBy(() -> runHelm(etcd + "{backuplocations}"))
                .hasMessageContaining("has no CRD backuplocations");
    }

    /** Argo CD would delete and recreate a hook with each sync. */
    @Test
    void rendersSchedulesWithoutHelmHookAnnotations() throws Exception {
        assertThat(runHelm("template davit " + OPERATORS_CHART + SCHEDULE_VALUES))
                .contains("\nkind: Backup\n", "\nkind: EtcdSnapshotSchedule\n", "locationRef:\n    name: etcd\n")
                .doesNotContainPattern("helm.sh/hook\"?: (?!test)");
        assertThatThrownBy(() -> runHelm(
                        "template davit " + OPERATORS_CHART + SCHEDULE_VALUES + ",backup.watchNamespaces={shop}"))
                .hasMessageContaining("add strict to watchNamespaces");
    }

    private static List<HasMetadata> parseManifests(String text) {
        return client.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                .items();
    }

    private static Stream<PodTemplateSpec> podTemplate(HasMetadata object) {
        return switch (object) {
            case Deployment deployment -> Stream.of(deployment.getSpec().getTemplate());
            case StatefulSet set -> Stream.of(set.getSpec().getTemplate());
            default -> Stream.empty();
        };
    }

    private static GenericKubernetesResource getNightlyBackup() {
        return client.genericKubernetesResources("davit.io/v1", "Backup")
                .inNamespace("strict")
                .withName("nightly")
                .get();
    }

    @Test
    void rejectsValuesThatViolateSchema() {
        assertThatThrownBy(() -> runHelm("template davit " + OPERATORS_CHART + " --set bakup.enabled=false"))
                .hasMessageContaining("bakup");
        assertThatThrownBy(() -> runHelm("template davit " + OPERATORS_CHART + " --set hpa.replicas=many"))
                .hasMessageContaining("replicas");
        assertThatThrownBy(
                        () -> runHelm("template blue " + CONTROL_PLANE_CHART + " --set persistence.whenDeleted=Keep"))
                .hasMessageContaining("whenDeleted");
    }

    @Test
    void installsUpgradesAndUninstallsOperatorsChart() throws Exception {
        String notes = runHelm("install davit " + OPERATORS_CHART + SCHEDULE_VALUES + " --wait --timeout 2m");
        assertThat(client.apps().deployments().inNamespace("strict").list().getItems())
                .hasSize(4)
                .allMatch(each ->
                        each.getSpec().getReplicas().equals(each.getStatus().getReadyReplicas()));

        GenericKubernetesResource installed = getNightlyBackup();
        assertThat(installed.<String>get("spec", "locationRef", "name")).isEqualTo("default");

        runHelm("upgrade davit " + OPERATORS_CHART + SCHEDULE_VALUES);
        runHelm("upgrade davit " + OPERATORS_CHART + SCHEDULE_VALUES + ",backup.schedules.nightly.retention=9");
        runHelm("upgrade davit " + OPERATORS_CHART + " --set backup.enabled=false");
        runHelm("uninstall davit --wait");

        assertThat(getNightlyBackup().getMetadata().getUid())
                .isEqualTo(installed.getMetadata().getUid());
        assertThat(getNightlyBackup().<Integer>get("spec", "retention")).isEqualTo(9);
        assertThat(client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .list()
                        .getItems())
                .hasSize(14)
                .allSatisfy(
                        each -> assertThat(notes).contains(each.getMetadata().getName()));
        String release = "app.kubernetes.io/instance=davit";
        assertThat(client.apps()
                        .deployments()
                        .inAnyNamespace()
                        .withLabelSelector(release)
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(client.rbac()
                        .clusterRoleBindings()
                        .withLabelSelector(release)
                        .list()
                        .getItems())
                .isEmpty();
        assertThat(client.admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicies()
                        .list()
                        .getItems())
                .as("they guard the kinds that stay")
                .isNotEmpty()
                .allMatch(policy -> policy.getMetadata().getName().endsWith(".davit.io"));
    }

    @Test
    void isolatesPvcAndKubeconfigSecretPerVirtualCluster() throws Exception {
        runHelm("install blue " + CONTROL_PLANE_CHART + " --wait --timeout 2m");
        runHelm("install green " + CONTROL_PLANE_CHART + " --wait --timeout 2m");
        assertThat(client.persistentVolumeClaims().inNamespace("strict").list().getItems())
                .extracting(claim -> claim.getMetadata().getName())
                .containsExactly("data-blue-0", "data-green-0");
        String token = client.serviceAccounts()
                .inNamespace("strict")
                .withName("blue")
                .tokenRequest()
                .getStatus()
                .getToken();
        ClientConfig blue = new ClientConfig(
                hostServer.address(),
                ClientConfig.read(hostServer.kubeconfig()).caCertificates(),
                false,
                null,
                token,
                "strict");
        String kubeconfig = KubeconfigSecret.renderKubeconfig(hostServer.kubeconfig(), hostServer.address());

        KubeconfigSecret.applySecret(blue, "blue-kubeconfig", kubeconfig);

        assertThatThrownBy(() -> KubeconfigSecret.applySecret(blue, "green-kubeconfig", kubeconfig))
                .hasMessageContaining("forbidden");
        runHelm("upgrade blue " + CONTROL_PLANE_CHART + " --set nodes=2");
        String stored = client.secrets()
                .inNamespace("strict")
                .withName("blue-kubeconfig")
                .get()
                .getData()
                .get("kubeconfig");
        try (RawApiClient reader = new RawApiClient(ClientConfig.read(
                Files.write(temp.resolve("stored"), Base64.getDecoder().decode(stored))))) {
            assertThat(reader.get("/api/v1/namespaces").isOk()).isTrue();
        }
        assertThat(KubeconfigSecret.renderKubeconfig(
                        hostServer.kubeconfig(), URI.create("https://blue.strict.svc:443")))
                .contains("server: https://blue.strict.svc:443");
    }

    private static List<String> sourceComments(String manifests) {
        return manifests
                .lines()
                .filter(line -> line.startsWith("# Source: "))
                .distinct()
                .sorted()
                .toList();
    }

    private static void assertGolden(String name, String text) throws IOException {
        if (System.getProperty("davit.chart.update") != null) {
            Files.writeString(Files.createDirectories(GOLDEN_DIRECTORY).resolve(name), text);
        }
        assertThat(GOLDEN_DIRECTORY.resolve(name)).content().isEqualToNormalizingWhitespace(text);
    }

    /** What it has printed; a failure has what it has complained of. */
    private static String runHelm(String arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("helm", "--namespace", "strict"));
        command.addAll(List.of(arguments.split(" ")));
        Path out = temp.resolve("out");
        Path err = temp.resolve("err");
        ProcessBuilder helm =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
        helm.environment().put("KUBECONFIG", hostServer.kubeconfig().toString());
        helm.environment().put("HOME", temp.toString());
        Process running = helm.start();
        assertThat(running.waitFor(3, TimeUnit.MINUTES)).isTrue();
        if (running.exitValue() != 0) {
            throw new IllegalStateException(Files.readString(err));
        }
        return Files.readString(out);
    }
}
