package io.davit.admission.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.cluster.ServedResource;
import io.davit.model.GroupVersion;
import io.davit.model.json.Json;
import io.davit.policy.MatchConstraints;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class UndefinedFieldsTest {

    private static final GroupVersion CORE_V1 = new GroupVersion("", "v1");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "object.spec.containers.all(c, has(c.resources.requests) && c.resources.?limits.memory.hasValue())",
                "object.spec.volumes.all(v, has(v.emptyDir.sizeLimit))",
                "object.metadata.namespace == request.namespace && has(namespaceObject.metadata.labels)",
                "object.kind == 'Pod' ? object.spec.hostPID : object.spec.template.spec.hostPID"
            })
    void acceptsFieldDefinedByAnyMatchedKind(String expression) {
        assertThat(findUndefinedField(expression)).isEmpty();
    }

    @Test
    void reportsAMisplacedField() {
        assertThat(findUndefinedField("object.spec.image == 'a'"))
                .contains("spec.validations[0].expression has an error at 1:12: undefined field 'image'");
    }

    private static Optional<String> findUndefinedField(String expression) {
        ObjectNode policy = Json.object().put("apiVersion", "davit.io/v1").put("kind", "ValidatingPolicy");
        policy.putObject("metadata").put("name", "a");
        policy.withArray("/spec/validations").addObject().put("expression", expression);
        List<ServedResource> kinds = Stream.of("Pod", "ReplicationController")
                .limit(expression.contains("object.kind") ? 2 : 1)
                .map(kind -> new ServedResource(
                        CORE_V1.resource(kind.toLowerCase(Locale.ROOT) + "s"), CORE_V1.kind(kind), true))
                .toList();
        return UndefinedFields.find(policy, MatchConstraints.MATCH_ALL, kinds);
    }
}
