package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitOpsWarningsTest {

    @Test
    void reportsOnlyDefaultsInsideAtomicLists() {
        CustomResourceDefinition crd = crdWithVersions("""
                {schema: {openAPIV3Schema: {properties: {spec: {properties: {
                  size: {default: 1},
                  names: {default: [a], items: {type: string}},
                  ports: {x-kubernetes-list-type: map, items: {properties: {protocol: {default: TCP}}}},
                  zones: {additionalProperties: {items: {properties: {weight: {default: 1}}}}}}}}}}}
                """);

        assertThat(GitOpsWarnings.forDefaults(crd))
                .singleElement()
                .asString()
                .startsWith("shops: spec.zones.*[*].weight has a default");
    }

    @ParameterizedTest
    @CsvSource({"v2, true, true", "v2, false, false", "v2beta1, true, false"})
    void reportsAPreferredVersionThatNeedsConversion(String other, boolean served, boolean reported) {
        CustomResourceDefinition crd =
                crdWithVersions("{name: v1, served: true, storage: true}, {name: %s, served: %s, storage: false}"
                        .formatted(other, served));

        assertThat(GitOpsWarnings.forConversionWebhook(crd).isPresent()).isEqualTo(reported);
    }

    private static CustomResourceDefinition crdWithVersions(String versions) {
        return new KubernetesSerialization()
                .unmarshal(
                        "metadata: {name: shops}\nspec: {versions: [%s]}".formatted(versions.strip()),
                        CustomResourceDefinition.class);
    }
}
