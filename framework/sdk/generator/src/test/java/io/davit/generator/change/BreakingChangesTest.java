package io.davit.generator.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.crd.CrdGenerator;
import io.davit.generator.samples.cronjob.CronJob;
import io.davit.generator.samples.versions.CronJobV2;
import io.davit.generator.samples.webpage.WebPage;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BreakingChangesTest {

    @ParameterizedTest(name = "{0} → {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', maxCharsPerColumn = 1000, textBlock = """
            {type: string} | {type: string, description: x} |
            {type: string} | {type: integer}  | changes from string to integer
            {type: integer} | {type: number} |
            {type: integer} | {x-kubernetes-int-or-string: true} |
            {x-kubernetes-int-or-string: true} | {type: string} | changes from int-or-string to string
            {type: string} | {x-kubernetes-preserve-unknown-fields: true} |
            {type: integer} | {type: integer, format: int32} |
            {type: integer, format: int64} | {type: integer, format: int32} | now requires the format int32
            {type: integer, format: int32} | {type: integer, format: int64} |
            {type: string} | {type: string, format: duration} | now requires the format duration
            {type: string, enum: [A, B]} | {type: string, enum: [B, C]} | no longer accepts A
            {type: string, enum: [A]} | {type: string} |
            {type: string} | {type: string, enum: [A, B]} | now accepts only A, B
            {type: string, pattern: a} | {type: string, pattern: b} | must now match b
            {type: string, pattern: a} | {type: string, allOf: [{pattern: a}]} |
            {type: string} | {type: string, minLength: 1} | now requires a length of at least 1
            {type: string, maxLength: 5} | {type: string, maxLength: 4} | now requires a length of at most 4
            {type: integer, minimum: 1} | {type: integer, minimum: 0} |
            {type: integer, maximum: 10} | {type: integer, maximum: 5} | now requires a value of at most 5
            {type: string, nullable: true} | {type: string} | no longer accepts null
            {type: string} | {type: string, x-kubernetes-validations: [{rule: r, message: be nice}]} | has a new rule: be nice
            {type: array, items: {type: string}} | {type: array, items: {type: integer}} | [*] changes from string to integer
            {type: array, items: {type: string}} | {type: array, x-kubernetes-list-type: set, items: {type: string}} | now rejects a duplicate element
            {type: object, properties: {a: {type: string}}} | {type: object} | .a was removed, so its stored values are pruned
            {type: object, properties: {a: {type: string}}} | {type: object, x-kubernetes-preserve-unknown-fields: true} |
            {type: object} | {type: object, properties: {a: {type: string}}} |
            {type: object} | {type: object, properties: {a: {type: string}}, required: [a]} | .a is now required, so objects without it can no longer be updated
            {type: object} | {type: object, properties: {a: {type: string, default: b}}, required: [a]} |
            {type: object, additionalProperties: {type: string}} | {type: object, additionalProperties: {type: integer}} | [*] changes from string to integer
            {type: object, additionalProperties: {type: string}} | {type: object, properties: {a: {type: string}}} | no longer accepts arbitrary keys
            """)
    void reportsChangesThatInvalidateStoredValues(String before, String after, String problem) {
        List<BreakingChange> changes =
                BreakingChanges.between(List.of(crdWithField(before)), List.of(crdWithField(after)));

        assertThat(changes)
                .map(change -> (change.location() + " " + change.problem())
                        .replace("things.example.com v1 spec.field", "")
                        .strip())
                .isEqualTo(problem == null ? List.of() : List.of(problem));
    }

    private static CustomResourceDefinition crdWithField(String schema) {
        return new CustomResourceDefinitionBuilder()
                .withNewMetadata()
                .withName("things.example.com")
                .endMetadata()
                .withNewSpec()
                .withNewNames()
                .withKind("Thing")
                .endNames()
                .addNewVersion()
                .withName("v1")
                .withServed(true)
                .withStorage(true)
                .withNewSchema()
                .withNewOpenAPIV3Schema()
                .addToProperties(
                        "spec", objectSchema("field", Serialization.unmarshal("---\n" + schema, JSONSchemaProps.class)))
                .endOpenAPIV3Schema()
                .endSchema()
                .endVersion()
                .endSpec()
                .build();
    }

    private static JSONSchemaProps objectSchema(String field, JSONSchemaProps schema) {
        JSONSchemaProps object = new JSONSchemaProps();
        object.getProperties().put(field, schema);
        return object;
    }

    @Test
    void reportsRemovedVersionsAndKinds() {
        List<CustomResourceDefinition> before = CrdGenerator.of(List.of(CronJob.class, CronJobV2.class, WebPage.class));
        List<CustomResourceDefinition> after = CrdGenerator.of(List.of(CronJob.class));

        assertThat(BreakingChanges.between(before, after))
                .map(BreakingChange::toString)
                .containsExactly(
                        "cronjobs.batch.example.com v2 is no longer served; "
                                + "set @Version(deprecated = true), and remove it a release later",
                        "webpages.example.com was removed, so its resources are no longer reconciled; "
                                + "keep the class until no cluster has any");
    }

    @Test
    void reportsNothingForIdenticalCrds() {
        List<CustomResourceDefinition> same = CrdGenerator.of(List.of(CronJob.class, CronJobV2.class));

        assertThat(BreakingChanges.between(same, same)).isEmpty();
    }
}
