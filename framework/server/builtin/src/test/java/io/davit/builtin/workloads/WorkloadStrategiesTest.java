package io.davit.builtin.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.builtin.kind.KindStrategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class WorkloadStrategiesTest {

    private static final String POD_SPEC_JSON = "{'containers': [{'name': 'c', 'image': 'i'}]}";

    @Test
    void templateLabelsMustMatchTheSelector() {
        KindStrategy strategy = new DeploymentStrategy();
        ObjectNode deployment = prepareForCreate(strategy, "{'matchLabels': {'a': 'c'}}", "");
        assertThat(validationErrors(strategy, deployment, null))
                .containsExactly(
                        "spec.template.metadata.labels: Invalid value: {\"a\":\"b\"}: `selector` does not match template"
                                + " `labels`");
    }

    @Test
    void rejectsDeploymentSelectorUpdate() {
        KindStrategy strategy = new DeploymentStrategy();
        ObjectNode old = prepareForCreate(strategy, "{'matchLabels': {'a': 'b'}}", "");
        ObjectNode deployment = old.deepCopy();
        ((ObjectNode) deployment.at("/spec/selector/matchLabels")).remove("a");
        ((ObjectNode) deployment.at("/spec/selector/matchLabels")).put("c", "d");
        ((ObjectNode) deployment.at("/spec/template/metadata/labels")).put("c", "d");
        assertThat(validationErrors(strategy, deployment, old))
                .containsExactly("spec.selector: Invalid value: {\"matchLabels\":{\"c\":\"d\"}}: field is immutable");
    }

    @Test
    void onlySpecChangesIncrementTheGeneration() {
        KindStrategy strategy = new DeploymentStrategy();
        ObjectNode old = prepareForCreate(strategy, "{'matchLabels': {'a': 'b'}}", "");
        ObjectNode labelled = old.deepCopy();
        ((ObjectNode) labelled.get("metadata")).putObject("labels").put("x", "y");
        strategy.prepareForUpdate(labelled, old);
        assertThat(labelled.at("/metadata/generation").intValue()).isEqualTo(1);
        ObjectNode scaled = old.deepCopy();
        ((ObjectNode) scaled.get("spec")).put("replicas", 3);
        strategy.prepareForUpdate(scaled, old);
        assertThat(scaled.at("/metadata/generation").intValue()).isEqualTo(2);
    }

    @Test
    void rejectsStatefulSetServiceNameUpdate() {
        KindStrategy strategy = new StatefulSetStrategy();
        ObjectNode old = prepareForCreate(strategy, "{'matchLabels': {'a': 'b'}}", ", 'serviceName': 's'");
        ObjectNode set = old.deepCopy();
        ((ObjectNode) set.get("spec")).put("serviceName", "t").put("replicas", 5);
        assertThat(validationErrors(strategy, set, old))
                .singleElement()
                .asString()
                .startsWith("spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals',"
                        + " 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and"
                        + " 'minReadySeconds' are forbidden");
    }

    @Test
    void defaultsReplicationControllerSelectorAndLabelsFromTemplate() {
        KindStrategy strategy = new ReplicationControllerStrategy();
        ObjectNode controller =
                parseTree("{'metadata': {'name': 'x', 'namespace': 'n'}, 'spec': {'template': {'metadata':"
                        + " {'labels': {'a': 'b'}}, 'spec': " + POD_SPEC_JSON + "}}}");
        strategy.setDefaults(controller);
        assertThat(controller.at("/spec/selector")).isEqualTo(parseTree("{'a': 'b'}"));
        assertThat(controller.at("/metadata/labels")).isEqualTo(parseTree("{'a': 'b'}"));
        assertThat(controller.at("/spec/replicas").intValue()).isEqualTo(1);
    }

    private static ObjectNode prepareForCreate(KindStrategy strategy, String selector, String extraSpecFields) {
        ObjectNode object = parseTree("{'metadata': {'name': 'x', 'namespace': 'n'}, 'spec': {'selector': " + selector
                + ", 'template': {'metadata': {'labels': {'a': 'b'}}, 'spec': " + POD_SPEC_JSON + "}" + extraSpecFields
                + "}}");
        strategy.setDefaults(object);
        strategy.prepareForCreate(object);
        return object;
    }

    private static List<String> validationErrors(KindStrategy strategy, ObjectNode object, @Nullable ObjectNode old) {
        FieldErrors errors = new FieldErrors();
        if (old == null) {
            strategy.validate(object, errors);
        } else {
            strategy.validateUpdate(object, old, errors);
        }
        return errors.causes().stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .toList();
    }

    private static ObjectNode parseTree(String text) {
        return (ObjectNode) Json.parse(text.replace('\'', '"'));
    }
}
