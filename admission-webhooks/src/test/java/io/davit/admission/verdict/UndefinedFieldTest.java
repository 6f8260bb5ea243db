package io.davit.admission.verdict;

import static io.davit.admission.verdict.TestPolicies.validating;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndefinedFieldTest {

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '"', textBlock = """
            pods | object.spec.containers.all(c, has(c.resources.requests) && c.resources.?limits.memory.hasValue())
            pods | object.spec.volumes.all(v, has(v.emptyDir.sizeLimit))
            pods | object.metadata.namespace == request.namespace && has(namespaceObject.metadata.labels)
            pods | dyn(object).spec.fieldOfANewerRelease
            pods, replicationcontrollers | object.kind == 'Pod' ? object.spec.hostPID : object.spec.template.spec.hostPID
            pods, pods/binding | has(object.target)
            pods/exec | object.stdin
            """)
    void acceptsFieldDefinedByAnyMatchedKind(String resources, String expression) {
        assertThat(UndefinedField.findAll(validating("'*'", resources, expression)))
                .isEmpty();
    }

    @Test
    void reportsAMisplacedField() {
        assertThat(UndefinedField.findAll(validating("UPDATE", "pods, pods/resize", "object.spec.image == 'a'")))
                .containsExactly(new UndefinedField(
                        "spec.validations[0].expression has an error at 1:12: undefined field 'image'", true));
        assertThat(UndefinedField.findAll(validating("CREATE", "pods", "!has(object.spec.image)")))
                .extracting(UndefinedField::failsEvaluation)
                .containsExactly(false);
    }

    @Test
    void reportsMisspelledFieldsOfAMutation() {
        String valid =
                "Object{spec: Object.spec{containers: [Object.spec.containers{name: object.metadata.name, workingDir: '/'}]}}";

        assertThat(findInMutation(valid)).isEmpty();
        assertThat(findInMutation(valid.replace("workingDir", "workDir")))
                .singleElement()
                .asString()
                .endsWith("Object.spec.containers.workDir");
        assertThat(findInMutation("Object{spec: Object.spec{hostname: object.metadata.nmae}}"))
                .singleElement()
                .asString()
                .endsWith("'nmae'");
    }

    private static List<String> findInMutation(String expression) {
        Manifest policy = validating("CREATE", "pods", "true");
        policy.object()
                .put("kind", "MutatingPolicy")
                .withObjectProperty("spec")
                .retain("matchConstraints")
                .putArray("mutations")
                .addObject()
                .putObject("applyConfiguration")
                .put("expression", expression);
        return UndefinedField.findAll(policy).stream()
                .map(UndefinedField::message)
                .toList();
    }
}
