package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the migration page's commands with Helm 3 and 4, on kube-apiserver without controllers. */
@Tag("e2e")
class ChartTakeoverTest {

    private static final Path ROOT = Path.of("../../..").toAbsolutePath();
    private static final Path CONTROL_PLANE_SCRIPT = ROOT.resolve("operators/e2e/src/test/sh/control-plane");

    private static final String FORMER_CRD = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: webpages.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: webpages, kind: WebPage}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    private static final String FORMER_DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: former-operator}
            spec:
              selector: {matchLabels: {app: former}}
              template: {metadata: {labels: {app: former}}, spec: {containers: [{name: operator, image: former}]}}
            """;

    private static final String STORED_PAGE = "kubectl get webpage a -o jsonpath='{.metadata.uid} {.spec.html}'";
    private static final String STORED_SCHEMA = "kubectl get crd webpages.example.com -o jsonpath='{.spec.versions}'";

    @TempDir
    static Path cluster;

    @TempDir
    private Path project;

    private String helm = "helm";

    @BeforeAll
    static void startKubernetes() throws Exception {
        run(cluster, "'%s' up . --bare".formatted(CONTROL_PLANE_SCRIPT));
    }

    @AfterAll
    static void stopKubernetes() throws Exception {
        run(cluster, "'%s' down .".formatted(CONTROL_PLANE_SCRIPT));
    }

    @AfterEach
    void uninstall() throws Exception {
        shell("helm uninstall greetings former --ignore-not-found");
        shell("kubectl delete crd/webpages.example.com deployment/former-operator --ignore-not-found");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            helm,   templates, kubectl apply -f former/templates
            helm,   templates, kubectl apply --server-side -f former/templates
            helm,   templates, helm install former former
            helm,   templates, command helm-3 install former former
            helm,   crds,      helm install former former
            helm-3, templates, kubectl apply -f former/templates
            helm-3, templates, helm install former former
            """)
    void chartTakesOverTheCrdAndKeepsItsResources(String program, String crdFolder, String install) throws Exception {
        helm = program;
        write("former/Chart.yaml", "{apiVersion: v2, name: former, version: 1.0.0}");
        write("former/" + crdFolder + "/crd.yaml", FORMER_CRD);
        write("former/templates/deployment.yaml", FORMER_DEPLOYMENT);
        write("page.yaml", "{apiVersion: example.com/v1, kind: WebPage, metadata: {name: a}, spec: {html: kept}}");
        new Helm(project.resolve("target/davit")).writeChart(ChartTest.generateChart(Samples.WEBPAGE));
        shell(install);
        shell("kubectl wait --for condition=Established crd/webpages.example.com && kubectl create -f page.yaml");
        String page = shell(STORED_PAGE);
        assertThat(shell("! helm install greetings target/davit/chart")).contains("cannot be imported");

        List<String> steps = guideBlocks();
        shell(program.equals("helm") ? steps.getFirst() : steps.getFirst().replace(" --force-conflicts", ""));
        shell(install.startsWith("kubectl") ? "kubectl delete deployment former-operator" : steps.getLast());

        assertThat(shell(STORED_PAGE)).isEqualTo(page).endsWith(" kept");
        assertThat(shell(STORED_SCHEMA)).contains("\"html\"");
        assertThat(shell("helm list --short")).isEqualToIgnoringNewLines("greetings");
        assertThat(shell("kubectl get deployments -o name").lines())
                .singleElement()
                .asString()
                .contains("greetings");

        Path crd = project.resolve("target/davit/chart/files/crds/webpages.example.com.yaml");
        Files.writeString(crd, Files.readString(crd).replaceFirst("(?m)^( +)html:$", "$1font: {type: string}\n$0"));
        shell("helm upgrade greetings target/davit/chart --reset-then-reuse-values");
        assertThat(shell(STORED_SCHEMA)).contains("\"font\"");
        shell("helm uninstall greetings");
        assertThat(shell(STORED_PAGE)).isEqualTo(page);
    }

    private static List<String> guideBlocks() throws IOException {
        String page = Files.readString(ROOT.resolve("src-docs/guide/from-java-operator-sdk.md"));
        List<String> blocks = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(page.substring(page.indexOf("## Replace the installation")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(2);
        return blocks;
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(project.resolve(file).getParent());
        Files.writeString(project.resolve(file), text);
    }

    private String shell(String commands) throws Exception {
        return run(project, "helm() { command %s \"$@\"; }\n%s".formatted(helm, commands));
    }

    private static String run(Path directory, String commands) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", cluster.resolve("kubeconfig").toString());
        for (String home : List.of("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME", "KUBECACHEDIR")) {
            builder.environment().put(home, cluster.resolve("home").toString());
        }
        Process process = builder.start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as("%s%n%s", commands, output).isZero();
        return output;
    }
}
