package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.library.BuiltInPolicies;
import io.davit.admission.verdict.Action;
import io.davit.generator.build.ChartContract;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupResource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ChartTest extends ChartContract {

    static final Path CHART = Path.of("../charts/admission-webhooks");

    ChartTest() {
        super(CHART, "1.29", "An admission policy webhook with safeguards against locking out the cluster.");
    }

    @Test
    void listsAllBuiltInPoliciesInValuesAndSchema() throws Exception {
        JsonNode ready = readChartFile("values.yaml").at("/policies/ready");
        assertThat(ready.propertyNames()).containsExactlyElementsOf(BuiltInPolicies.names());
        assertThat(ready.propertyNames().stream()
                        .filter(name -> ready.path(name).asBoolean()))
                .containsExactlyElementsOf(BuiltInPolicies.DEFAULT_POLICIES);
        assertThat(readChartFile("values.schema.json")
                        .at("/properties/policies/properties/ready/propertyNames/enum")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactlyElementsOf(BuiltInPolicies.names());
    }

    @Test
    void declaresTheScannedResourcesOfEachPolicy() throws Exception {
        JsonNode scanned = readChartFile("files/scanned.yaml");
        Examples.compile(Examples.policyManifests(
                        BuiltInPolicies.names(),
                        Action.Warn,
                        Map.of("registries", "registry.example.com", "labels", "owner"),
                        ""))
                .validatingConstraints()
                .forEach((name, constraints) -> assertThat(
                                scanned.path(name).valueStream().map(JsonNode::asString))
                        .as(name)
                        .containsExactlyInAnyOrderElementsOf(constraints.rules().stream()
                                .flatMap(rule -> rule.resources().stream()
                                        .filter(resource -> !resource.contains("/"))
                                        .map(resource ->
                                                new GroupResource(rule.groups().getFirst(), resource).toString()))
                                .toList()));
    }

    private static JsonNode readChartFile(String file) throws Exception {
        return YamlBody.read(Files.readAllBytes(CHART.resolve(file))).root();
    }
}
