package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.samples.remote.RemotePages;
import io.davit.generator.template.ChartRenderer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values {@code installation} and {@code targets} of a standalone application's chart. */
class ChartTargetsTest {

    private static final String VALUES = """
            installation: production
            configuration: {davit: {operator: {request-timeout: 5s}}}
            volumes: [{name: own, emptyDir: {}}]
            targetSecret: {name: tenants, namespacePrefix: t-}
            targets:
              eu-west: {kubeconfig: {secretName: eu, key: value}, namespacePrefix: shop-}
              local: {inCluster: true, namespaces: [red, blue]}
            """;

    private final Map<String, String> chart = Chart.generate(
            new Application("shop", "1.0", "", "shop", true),
            List.of(),
            RbacGenerator.generate(List.of(RemotePages.class), warning -> {}));

    ChartTargetsTest() {
        ChartTargets.addTo(chart, RbacGenerator.generateForTargets(List.of(RemotePages.class)));
        new StandaloneMode(true, StandaloneMode.Store.EMBEDDED).addTo(chart);
        StandaloneMode.addVariables(chart);
    }

    @Test
    void passesTheTargetsAsPropertiesAndMountsTheirSecrets() throws IOException {
        JsonNode pod = podOf(VALUES);
        String properties = pod.at("/containers/0/env")
                .valueStream()
                .filter(each -> each.path("name").asText().equals("SPRING_APPLICATION_JSON"))
                .findFirst()
                .orElseThrow()
                .path("value")
                .asText();

        assertThat(new ObjectMapper().readTree(properties).at("/davit/operator"))
                .isEqualTo(new ObjectMapper().readTree("""
                        {"installation": "production", "request-timeout": "5s",
                         "target-directory": {"path": "/etc/davit/target-directory", "namespace-prefix": "t-"},
                         "targets": {
                          "eu-west": {"kubeconfig": "/etc/davit/targets/eu-west/value", "in-cluster": false,
                                      "namespaces": "", "namespace-prefix": "shop-"},
                          "local": {"in-cluster": true, "namespaces": "red,blue", "namespace-prefix": ""}}}
                        """));
        assertThat(pod.path("volumes").findValuesAsText("name")).contains("own");
        assertThat(pod.path("volumes").findValues("secret"))
                .map(JsonNode::toString)
                .contains(
                        "{\"optional\":true,\"secretName\":\"eu\"}", "{\"optional\":true,\"secretName\":\"tenants\"}");
        assertThat(pod.findValuesAsText("mountPath"))
                .contains("/etc/davit/targets/eu-west", "/etc/davit/target-directory");
    }

    @Test
    void givesThePodAccessOnlyToTheListedNamespacesOfItsOwnCluster() {
        assertThat(bindings(VALUES))
                .containsExactly(
                        "team-shop-target-cluster in *", "team-shop-target in red", "team-shop-target in blue");
        assertThat(podOf(VALUES).path("automountServiceAccountToken")).hasToString("true");
    }

    @Test
    void bindsTheRulesClusterWideForAPrefix() {
        assertThat(bindings("{installation: a, targets: {local: {inCluster: true, namespacePrefix: shop-}}}"))
                .containsExactly("team-shop-target-cluster in *", "team-shop-target in *");
    }

    @Test
    void grantsNothingForAKubeconfig() {
        String values = "{installation: a, targets: {eu: {kubeconfig: {secretName: eu}, namespaces: [red]}}}";

        assertThat(bindings(values)).isEmpty();
        assertThat(podOf(values).path("automountServiceAccountToken")).hasToString("false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {targets: {eu: {inCluster: true, namespaces: [red]}}}    | targets require installation
            {targetSecret: {name: tenants}}                          | targets require installation
            {installation: a, targets: {eu: {namespaces: [red]}}}    | targets.eu needs either
            {installation: a, targets: {eu: {inCluster: true}}}      | targets.eu needs namespaces
            """)
    void rejectsAnIncompleteTarget(String values, String message) {
        assertThatThrownBy(() -> render(values)).hasMessageContaining(message);
    }

    @Test
    @Tag("slow")
    void rendersAsHelmDoes(@TempDir Path folder) throws Exception {
        Helm helm = new Helm(folder);

        assertThat(helm.template(helm.writeChart(chart), VALUES, "--namespace", "team"))
                .containsExactlyInAnyOrderElementsOf(render(VALUES));
    }

    private List<JsonNode> render(String values) {
        return new ChartRenderer(chart)
                .render("team", List.of(values)).values().stream()
                        .<JsonNode>flatMap(List::stream)
                        .toList();
    }

    private JsonNode podOf(String values) {
        return Helm.filterByKind("Deployment", render(values)).getFirst().at("/spec/template/spec");
    }

    private List<String> bindings(String values) {
        return render(values).stream()
                .filter(each -> each.has("roleRef"))
                .map(each -> each.at("/roleRef/name").asText() + " in "
                        + each.at("/metadata/namespace").asText("*"))
                .toList();
    }
}
