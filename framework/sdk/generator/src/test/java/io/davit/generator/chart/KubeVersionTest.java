package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeVersionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            schema: {openAPIV3Schema: {properties: {reason: {}, selectableFields: {}}}} | 22
            schema: {openAPIV3Schema: {properties: {spec: {x-kubernetes-validations: [{rule: a, message: b}]}}}} | 25
            schema: {openAPIV3Schema: {x-kubernetes-validations: [{rule: a, messageExpression: b}]}} | 27
            schema: {openAPIV3Schema: {x-kubernetes-validations: [{rule: a, fieldPath: .b}, {rule: c}]}} | 28
            schema: {openAPIV3Schema: {x-kubernetes-validations: [{rule: a, optionalOldSelf: true}]}} | 30
            selectableFields: [{jsonPath: .spec.a}] | 30
            """)
    void derivesTheMinimumFromCrdFields(String version, int minor) {
        CustomResourceDefinition crd = new KubernetesSerialization()
                .unmarshal("spec: {versions: [{" + version + "}]}", CustomResourceDefinition.class);

        assertThat(KubeVersion.requiredBy(List.of(crd)).minor()).isEqualTo(minor);
    }

    @Test
    void requiresKubernetes128ForWebhooks() {
        Application application = new Application("a", "1", "", "a", true);

        assertThat(ChartWebhooks.generateChart(application, List.of(), List.of(), Set.of())
                        .get("Chart.yaml"))
                .contains(">=1.28.0-0");
    }

    @Test
    void rejectsAVersionRange() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KubeVersion.parse(">=1.30"))
                .withMessageContaining("such as 1.30");
    }
}
