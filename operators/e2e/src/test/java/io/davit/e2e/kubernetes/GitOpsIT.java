package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.await.Await;
import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Argo CD and Flux need from the charts and the guide, on a real API server. */
@Tag("e2e")
class GitOpsIT {

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final Terminal TERMINAL = Checkout.newTerminal();

    @TempDir
    static Path temp;

    @BeforeAll
    static void start() throws Exception {
        TERMINAL.run("export KUBECONFIG="
                + TERMINAL.run(
                                controlPlaneCommand("up")
                                        + " --bare --disable-admission-plugins=ServiceAccount,NamespaceLifecycle,TaintNodesByCondition")
                        .strip());
        TERMINAL.run("kubectl apply --server-side -f crds/manifests -f charts/admission-webhooks/files/policy-crds");
        TERMINAL.run("kubectl wait crd --all --for condition=Established");
    }

    @AfterAll
    static void stop() throws Exception {
        TERMINAL.run(controlPlaneCommand("down"));
    }

    /** The operators' charts are generated, so they also stand for those of users. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "operators",
                "control-plane",
                "admission-webhooks --set networkPolicy.enabled=true",
                "etcd-snapshot --set networkPolicy.enabled=true",
                "hpa --set networkPolicy.enabled=true,replicas=2",
                "backup --set networkPolicy.enabled=true,backupLocation.spec.directory.path=a"
                        + ",schedules.nightly.schedule=@daily,schedules.nightly.source=default"
            })
    void chartsAreStoredAsRendered(String chart) throws Exception {
        assertStoredAsWritten(parseManifests(TERMINAL.run("helm template davit --skip-tests charts/" + chart)));
    }

    @Test
    void guideManifestsAreStoredAsWritten() throws Exception {
        String served = TERMINAL.run("kubectl api-resources").replaceAll(" +(true|false) +", " ");
        List<JsonNode> manifests = new ArrayList<>();
        for (String page : TERMINAL.run("ls src-docs/guide/*.md").lines().toList()) {
            Guide.readPage(Path.of(page).getFileName().toString()).blocks().stream()
                    .filter(block -> block.language().equals("yaml"))
                    .map(block -> block.markdown().replaceAll("caBundle: .*", "caBundle: AAAA")) // a placeholder
                    .flatMap(yaml -> parseManifests(yaml).stream())
                    .filter(manifest -> served.contains(" %s %s\n"
                            .formatted(
                                    manifest.path("apiVersion").asText(),
                                    manifest.path("kind").asText())))
                    .forEach(manifests::add);
        }

        assertThat(manifests)
                .extracting(manifest -> manifest.path("kind").asText())
                .contains("Backup", "Autoscaler");
        assertStoredAsWritten(manifests);
    }

    @Test
    void guideMakesAKindListableWithoutItsConversionWebhook() throws Exception {
        String install = "kubectl apply --server-side --force-conflicts -f " + write("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: webpages.gitops.test}
                spec:
                  group: gitops.test
                  scope: Cluster
                  names: {kind: WebPage, plural: webpages}
                  versions:
                  - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
                  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
                  conversion:
                    strategy: Webhook
                    webhook: {conversionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: deleted}}}
                """);
        String list = "kubectl get webpages --cache-dir \"$(mktemp -d -p %s)\"".formatted(quote(temp));
        TERMINAL.run(install + " && kubectl wait crd --all --for condition=Established");
        TERMINAL.run(
                "kubectl create -f " + write("apiVersion: gitops.test/v1\nkind: WebPage\nmetadata: {name: hello}"));
        assertThat(TERMINAL.run("! " + list)).contains("conversion webhook");

        TERMINAL.run(Guide.readPage("gitops.md").commandContaining(".served").replace("example.com", "gitops.test"));

        Await.atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(TERMINAL.run(list)).contains("hello"));
        assertThat(TERMINAL.run(install + " -o jsonpath='{.spec.versions[*].served}'"))
                .isEqualTo("true true");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            2, Ready=True,                  Healthy
            2, Ready=True Verified=Unknown, Healthy
            2, Ready=False Stalled=False,   Progressing
            1, Ready=True,                  Progressing
            1, Ready=False Stalled=True,    Progressing
            2, Ready=False Stalled=True,    Degraded
            2, Ready=True Verified=False,   Degraded
            """)
    void healthCheckReadsTheConditions(int observedGeneration, String conditions, String health) throws Exception {
        String check = Guide.readPage("gitops.md")
                .yamlContaining("customizations.health")
                .split("\n", 2)[1];

        assertThat(TERMINAL.run("lua5.1 "
                        + write("""
                obj = {metadata = {generation = 2}, status = {observedGeneration = %d, conditions = {%s}}}
                io.write((function() %s end)().status)
                """.formatted(
                                        observedGeneration,
                                        conditions.replaceAll("(\\w+)=(\\w+)", "{type = '$1', status = '$2'},"),
                                        check))))
                .isEqualTo(health);
    }

    private static void assertStoredAsWritten(List<JsonNode> manifests) throws Exception {
        String file = write(YAML.asJson(Map.of("apiVersion", "v1", "kind", "List", "items", manifests)));
        Path output = temp.resolve("stored.json");
        TERMINAL.run("kubectl apply --server-side --dry-run=server --show-managed-fields -o json -f %s >%s"
                .formatted(file, quote(output)));
        JsonNode stored =
                YAML.unmarshal(Files.readString(output), JsonNode.class).path("items");

        assertThat(stored).isNotEmpty().hasSameSizeAs(manifests);
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < manifests.size(); i++) {
            differences.addAll(ManifestDiff.between(manifests.get(i), stored.get(i)));
        }
        assertThat(differences).isEmpty();
    }

    /** Omits fragments and configuration files, which have no API version, name or pod template. */
    private static List<JsonNode> parseManifests(String documents) {
        return Stream.of(documents.split("(?m)^---$"))
                .filter(document -> document.lines().anyMatch(line -> line.startsWith("apiVersion:")))
                .map(document -> YAML.unmarshal(document, JsonNode.class))
                .filter(manifest -> manifest.path("metadata").has("name"))
                .filter(manifest -> !manifest.path("kind").asText().equals("Deployment")
                        || manifest.path("spec").has("template"))
                .toList();
    }

    private static String write(String content) throws IOException {
        return quote(Files.writeString(Files.createTempFile(temp, "input", ""), content));
    }

    private static String controlPlaneCommand(String verb) {
        return "%s %s %s".formatted(Checkout.scriptPath("control-plane"), verb, quote(temp.resolve("cluster")));
    }
}
