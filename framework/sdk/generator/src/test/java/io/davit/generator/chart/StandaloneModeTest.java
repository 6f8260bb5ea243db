package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.generator.Samples;
import io.davit.generator.chart.StandaloneMode.Store;
import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.manifest.OlmBundle;
import io.davit.generator.manifest.PlainManifests;
import io.davit.generator.rbac.RbacGenerator;
import io.davit.generator.template.ChartRenderer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart of an application that can be its own API server. */
class StandaloneModeTest {

    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";

    private final Map<String, String> chart = chart(true, Store.EMBEDDED);

    @Test
    void theEmbeddedStoreGetsOnePodAtATimeAndAVolumeThatIsKept() {
        List<JsonNode> objects = render(chart, "");

        assertThat(kinds(objects))
                .containsExactlyInAnyOrder(
                        "Deployment", "PersistentVolumeClaim", "Service", "Service", "ServiceAccount");
        assertThat(only("PersistentVolumeClaim", objects)
                        .at("/metadata/annotations/helm.sh~1resource-policy")
                        .asText())
                .isEqualTo("keep");
        JsonNode deployment = only("Deployment", objects);
        assertThat(deployment.at("/spec/strategy")).hasToString("{\"type\":\"Recreate\"}");
        assertThat(deployment.at(POD + "/volumes").findValuesAsText("claimName"))
                .containsExactly("shop-data");
        assertThat(deployment.at(POD + "/securityContext/fsGroup").asInt()).isEqualTo(1000);
        assertThat(deployment.at(POD + "/automountServiceAccountToken")).hasToString("false");
        assertThat(deployment.at(CONTAINER + "/ports").findValuesAsText("name")).containsExactly("management", "api");
        assertThat(deployment.at(CONTAINER + "/readinessProbe/httpGet/path").asText())
                .isEqualTo("/actuator/health/readiness");
        assertThat(variables(objects))
                .containsEntry("DAVIT_STANDALONE_ENABLED", "true")
                .containsEntry("DAVIT_SERVER_DATA", "/var/lib/davit")
                .containsEntry("DAVIT_SERVER_HOSTNAMES", "shop,shop.team,shop.team.svc,shop.team.svc.cluster.local")
                .doesNotContainKey("DAVIT_WEBHOOK_ENABLED");
    }

    @Test
    void replicasOnPostgresqlGetTheirSecretsAndADisruptionBudget() {
        List<JsonNode> objects = render(chart(true, Store.POSTGRESQL), """
                replicas: 2
                standalone:
                  postgresql: {url: 'jdbc:postgresql://db/shop', password: {secretName: db}}
                  hostNames: [api.example.com]
                """);

        assertThat(kinds(objects))
                .containsExactlyInAnyOrder("Deployment", "PodDisruptionBudget", "Service", "Service", "ServiceAccount");
        assertThat(only("Deployment", objects).at("/spec/strategy/type").asText())
                .isEqualTo("RollingUpdate");
        assertThat(variables(objects))
                .containsEntry("DAVIT_SERVER_POSTGRESQL_ENABLED", "true")
                .containsEntry("SPRING_DATASOURCE_URL", "jdbc:postgresql://db/shop")
                .containsEntry("SPRING_DATASOURCE_PASSWORD", "db/password")
                .containsEntry("DAVIT_SERVER_POSTGRESQL_PASSPHRASE", "shop/passphrase")
                .containsEntry("DAVIT_STANDALONE_SHUTDOWNDELAY", "5s")
                .doesNotContainKeys("DAVIT_SERVER_DATA", "SPRING_DATASOURCE_USERNAME");
        assertThat(variables(objects).get("DAVIT_SERVER_HOSTNAMES")).endsWith("cluster.local,api.example.com");
    }

    @Test
    void theValuesOverrideTheApplicationsStoreAndTheChartsVariables() {
        assertThat(variables(render(chart(true, Store.POSTGRESQL), """
                standalone: {store: embedded}
                env: [{name: DAVIT_SERVER_KUBECONFIG, value: /tmp/admin}]
                """)))
                .containsEntry("DAVIT_SERVER_POSTGRESQL_ENABLED", "false")
                .containsEntry("DAVIT_SERVER_KUBECONFIG", "/tmp/admin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 2                                      | multiple replicas require a shared store
            strategy: {type: RollingUpdate}                  | a rolling update requires a shared store
            standalone: {store: etcd}                        | set standalone.etcd.servers
            standalone: {postgresql: {url: "jdbc:a"}}        | standalone.store is embedded: set it to postgresql
            standalone: {etcd: {servers: ["https://etcd"]}}  | standalone.store is embedded: set it to etcd
            """)
    void rejectsValuesThatWouldUseAnotherStoreThanIntended(String values, String message) {
        assertThatThrownBy(() -> render(chart, values)).hasMessageContaining(message);
    }

    @Test
    void anExistingProjectStaysAnOperatorOfTheClusterUntilOneValueIsSet() {
        Map<String, String> existing = chart(false, Store.EMBEDDED);
        List<JsonNode> objects = render(existing, "");

        assertThat(kinds(objects)).containsExactlyElementsOf(kinds(render(operatorChart(), "")));
        assertThat(kinds(objects))
                .contains("CustomResourceDefinition", "ValidatingWebhookConfiguration", "ClusterRole");
        assertThat(variables(objects)).containsEntry("DAVIT_STANDALONE_ENABLED", "false");
        assertThat(kinds(render(existing, "standalone: {enabled: true}"))).isEqualTo(kinds(render(chart, "")));
    }

    @Test
    void theOtherFormatsKeepTheVolumeApartAndGiveOlmAnOperator() {
        Map<String, String> manifests = PlainManifests.render(new ChartRenderer(chart), null, "");
        assertThat(manifests.get("volumes.yaml")).contains("kind: PersistentVolumeClaim");
        assertThat(manifests.get("operator.yaml")).doesNotContain("kind: PersistentVolumeClaim");

        assertThat(OlmBundle.generate(new ChartRenderer(chart), "", List.of(), Map.of(), Optional.empty()))
                .containsKey("manifests/cronjobs.batch.example.com.customresourcedefinition.yaml");
    }

    @Tag("e2e")
    @Tag("main-job")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{standalone: {enabled: false}}",
                "{probes: false, global: {assignedUIDs: true}, standalone: {persistence: {existingClaim: old}}}",
                "{replicas: 2, podDisruptionBudget: {enabled: true}, standalone: {store: etcd, etcd: {servers: ['https://a']}}}",
                "{replicas: 2, networkPolicy: {enabled: true}, standalone: {store: postgresql, service: {extraPorts: [{name: web, port: 80}]}}}"
            })
    void helmRendersTheSameObjects(String values, @TempDir Path folder) throws Exception {
        Helm helm = new Helm(folder);

        assertThat(helm.template(helm.writeChart(chart), values, "--namespace", "team"))
                .containsExactlyInAnyOrderElementsOf(render(chart, values));
    }

    private static Map<String, String> operatorChart() {
        return ChartWebhooks.generateChart(
                new Application("shop", "1.0", "", "shop", true),
                CrdGenerator.of(Samples.VERSIONS.classes()),
                RbacGenerator.generate(Samples.WEBPAGE.classes(), warning -> {}),
                Set.of("cronjobs.batch.example.com"));
    }

    private static Map<String, String> chart(boolean isDefault, Store store) {
        Map<String, String> files = operatorChart();
        new StandaloneMode(isDefault, store).addTo(files);
        StandaloneMode.addVariables(files);
        return files;
    }

    private static List<JsonNode> render(Map<String, String> files, String values) {
        return new ChartRenderer(files)
                .render("team", List.of(values)).values().stream()
                        .<JsonNode>flatMap(List::stream)
                        .toList();
    }

    private static List<String> kinds(List<JsonNode> objects) {
        return objects.stream().map(object -> object.path("kind").asText()).toList();
    }

    private static JsonNode only(String kind, List<JsonNode> objects) {
        List<JsonNode> matching = Helm.filterByKind(kind, objects);
        assertThat(matching).hasSize(1);
        return matching.getFirst();
    }

    /** Renders a reference to a Secret as its name and key. Fails for a duplicate. */
    private static Map<String, String> variables(List<JsonNode> objects) {
        return only("Deployment", objects)
                .at(CONTAINER + "/env")
                .valueStream()
                .collect(Collectors.toMap(variable -> variable.path("name").asText(), variable -> {
                    JsonNode secret = variable.at("/valueFrom/secretKeyRef");
                    return secret.isObject()
                            ? secret.path("name").asText() + "/"
                                    + secret.path("key").asText()
                            : variable.path("value").asText();
                }));
    }
}
