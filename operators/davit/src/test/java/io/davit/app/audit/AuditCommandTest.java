package io.davit.app.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admin.audit.ProductionAudit;
import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.app.Davit;
import io.davit.app.server.RunningServer;
import io.davit.app.server.RunningServerTest;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class AuditCommandTest {

    private static final Path FIXTURES = Path.of("src/test/resources/io/davit/app/audit");

    @TempDir
    static Path temp;

    private static RunningServer misconfiguredCluster;

    private record CommandResult(int code, String out, String err) {

        List<String> checkIdsWithStatus(String status) {
            return Json.parse(out)
                    .path("points")
                    .valueStream()
                    .filter(check -> check.path("status").asString().equals(status))
                    .map(check -> check.path("id").asString())
                    .toList();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        misconfiguredCluster = startCluster("broken");
    }

    @AfterAll
    static void stop() {
        misconfiguredCluster.close();
    }

    @Test
    void reportsFailedChecksAndListsManualOnes() {
        CommandResult run = audit(misconfiguredCluster.kubeconfig(), "-o", "json");

        assertThat(run.code()).as(run.err()).isEqualTo(1);
        assertThat(run.checkIdsWithStatus("pass")).isEmpty();
        assertThat(run.checkIdsWithStatus("question"))
                .containsExactly(
                        "tracing",
                        "recovery-plan",
                        "cluster-autoscaling",
                        "external-dns",
                        "service-mesh",
                        "storage-performance",
                        "upgrade-plan",
                        "upgrade-trial",
                        "declarative-management",
                        "version-kubectl");
        assertThat(run.checkIdsWithStatus("fail")).hasSize(38);
        assertThat(ProductionAudit.checkIds().stream().filter(id -> !id.startsWith("version-")))
                .hasSize(42)
                .doesNotHaveDuplicates();
    }

    @Test
    void reportsAffectedObjectsAndRemedies() throws IOException {
        String report = audit(misconfiguredCluster.kubeconfig(), "--all").out();
        Path actual = Files.writeString(Path.of("target/broken.txt"), report.substring(report.indexOf("Availability")));

        assertThat(actual).hasSameTextualContentAs(FIXTURES.resolve("broken.txt"), StandardCharsets.UTF_8);
    }

    @Test
    void findsNothingInAClusterThatFollowsTheChecklist() throws Exception {
        try (RunningServer sound = startCluster("sound")) {
            CommandResult run = audit(sound.kubeconfig(), "-o", "json");

            assertThat(run.code()).as(run.out()).isZero();
            assertThat(run.checkIdsWithStatus("question"))
                    .containsExactly(
                            "updates",
                            "recovery-plan",
                            "cni",
                            "storage-fit",
                            "storage-performance",
                            "upgrade-plan",
                            "upgrade-trial",
                            "rollback",
                            "version-kubectl");
            assertThat(run.checkIdsWithStatus("pass")).hasSize(39);
        }
    }

    @Test
    void writesSarif() {
        JsonNode run = Json.parse(
                        audit(misconfiguredCluster.kubeconfig(), "-o", "sarif").out())
                .at("/runs/0");

        assertThat(run.at("/tool/driver/rules")
                        .valueStream()
                        .map(rule -> rule.path("id").asString()))
                .containsExactlyElementsOf(ProductionAudit.checkIds());
        assertThat(run.path("results")
                        .valueStream()
                        .map(result -> String.join(
                                " ",
                                result.path("ruleId").asString(),
                                result.path("kind").asString(),
                                result.path("level").asString(),
                                result.at("/locations/0/physicalLocation/artifactLocation/uri")
                                        .asString())))
                .contains("replicas fail error cluster/shop/statefulsets.apps/db", "recovery-plan review none cluster");
    }

    @Test
    void reportsUnknownStatusForForbiddenResources() {
        Path kubeconfig = temp.resolve("jane");
        CommandResult created = run(
                "kubeconfig",
                "--user",
                "jane",
                "--data",
                temp.resolve("broken").toString(),
                "-o",
                kubeconfig.toString());
        assertThat(created.code()).as(created.err()).isZero();

        CommandResult run = audit(kubeconfig, "-o", "json");

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("the audit is incomplete");
        assertThat(run.out()).contains("cannot list nodes: nodes is forbidden");
        assertThat(run.checkIdsWithStatus("pass")).isEmpty();
        assertThat(run.checkIdsWithStatus("fail")).isEmpty();
        assertThat(run.checkIdsWithStatus("unknown")).hasSize(43);
    }

    @Test
    void skipsExcludedChecksAndNamespaces() {
        CommandResult run = audit(
                misconfiguredCluster.kubeconfig(), "-o", "json", "--skip", "logs,cni", "--exclude-namespaces", "shop");

        assertThat(run.checkIdsWithStatus("skipped")).containsExactly("logs", "cni");
        assertThat(run.checkIdsWithStatus("pass")).contains("replicas", "quotas", "volume-backups");
    }

    @Test
    void rejectsAnUnknownCheckAndAMissingKubeconfig() {
        CommandResult misspelt = audit(misconfiguredCluster.kubeconfig(), "--skip", "log");
        CommandResult missing = audit(temp.resolve("none"));

        assertThat(misspelt.code()).isEqualTo(2);
        assertThat(misspelt.err()).contains("unknown check \"log\"; valid checks: control-plane-nodes,");
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).hasLineCount(1).contains("kubeconfig");
    }

    @Test
    void guideListsEveryCheckId() {
        assertThat(Path.of("../../src-docs/guide/production-readiness.md"))
                .content()
                .contains(ProductionAudit.checkIds().stream()
                        .map(id -> "`" + id + "`")
                        .toList());
    }

    private static RunningServer startCluster(String name) throws Exception {
        RunningServer runningServer =
                RunningServer.launch(RunningServerTest.startupConfig(temp.resolve(name), 0, null));
        try (RawApiClient api = new RawApiClient(ClientConfig.read(runningServer.kubeconfig()))) {
            for (String plural : List.of("backups", "restores", "etcdsnapshotschedules")) {
                apply(api, Path.of("../../crds/manifests", plural + ".davit.io-v1.yml"));
            }
            apply(api, FIXTURES.resolve("definitions.yaml"));
            apply(api, FIXTURES.resolve(name + ".yaml"));
        }
        return runningServer;
    }

    private static void apply(RawApiClient api, Path file) throws Exception {
        for (YamlBody document : YamlBody.readAll(Files.readAllBytes(file))) {
            ObjectNode object = (ObjectNode) document.root();
            String version = object.path("apiVersion").asString();
            String kind = object.path("kind").asString().toLowerCase(Locale.ROOT);
            String namespace = object.at("/metadata/namespace").asString("");
            String path = (version.contains("/") ? "/apis/" : "/api/") + version
                    + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/"
                    + (kind.endsWith("s") ? kind + "es" : kind.replaceAll("y$", "ie") + "s") + "/"
                    + object.at("/metadata/name").asString();
            for (String target : object.has("status") ? List.of(path, path + "/status") : List.of(path)) {
                RawApiClient.ApiResponse response = api.apply(target, object);
                assertThat(response.code())
                        .as("%s: %s", target, response.message())
                        .isIn(200, 201);
            }
        }
    }

    private static CommandResult audit(Path kubeconfig, String... options) {
        return run(Stream.concat(Stream.of("audit", "--kubeconfig", kubeconfig.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private static CommandResult run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine davit =
                Davit.commandLine(arguments).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return new CommandResult(davit.execute(arguments), out.toString(), err.toString());
    }
}
