package io.davit.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.davit.kinds.Strategy;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs the cases in {@code write-cases.yaml}, which explains their format. */
class WriteCasesTest {

    private static final BuiltInKinds KINDS = BuiltInKinds.load();

    @TestFactory
    Stream<DynamicTest> matchesKubeApiserverForEachWriteCase() throws Exception {
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("write-cases.yaml"))) {
            return YamlBody.read(in.readAllBytes())
                    .root()
                    .valueStream()
                    .flatMap(group -> group.path("cases")
                            .propertyStream()
                            .map(each -> dynamicTest(
                                    group.path("resource").asString() + " " + each.getKey(),
                                    () -> runWriteCase(group, each.getValue()))));
        }
    }

    private static void runWriteCase(JsonNode group, JsonNode write) {
        String[] resource = group.path("resource").asString().split("/", -1);
        Strategy kind = Objects.requireNonNull(
                        KINDS.findKind(new GroupVersionResource(resource[0], resource[1], resource[2])))
                .strategy();
        String verb = write.path("verb").asString("create");
        Strategy strategy =
                verb.equals("create") || verb.equals("update") ? kind : Objects.requireNonNull(kind.subresource(verb));
        ObjectNode object = (ObjectNode) group.path("object").deepCopy();
        ObjectNode old = null;
        if (!verb.equals("create")) {
            kind.setDefaults(object);
            kind.prepareForCreate(object);
            old = setValuesByPointer(object, write.path("stored")).deepCopy();
        }
        strategy.setDefaults(setValuesByPointer(object, write.path("set")));
        FieldErrors errors = new FieldErrors();
        if (old == null) {
            strategy.prepareForCreate(object);
            strategy.validate(object, errors);
        } else {
            strategy.prepareForUpdate(object, old);
            strategy.validateUpdate(object, old, errors);
        }
        List<String> warnings = new ArrayList<>();
        strategy.addWarnings(object, old, warnings::add);

        assertThat(errors.causes().stream()
                        .map(cause -> cause.field() + " " + cause.reason().replace("FieldValue", ""))
                        .distinct())
                .containsExactlyElementsOf(toStrings(write.path("errors")));
        assertThat(warnings).containsExactlyElementsOf(toStrings(write.path("warnings")));
        write.path("result")
                .forEachEntry((pointer, value) -> assertThat(
                                object.at(pointer).isMissingNode() ? "null" : Json.text(object.at(pointer)))
                        .as(pointer)
                        .isEqualTo(Json.text(value)));
    }

    private static ObjectNode setValuesByPointer(ObjectNode object, JsonNode values) {
        values.forEachEntry((text, value) -> {
            JsonPointer pointer = JsonPointer.compile(text);
            ObjectNode parent = object.withObject(pointer.head());
            String field = pointer.last().getMatchingProperty();
            if (value.isNull()) {
                parent.remove(field);
            } else {
                parent.set(field, value.deepCopy());
            }
        });
        return object;
    }

    private static List<String> toStrings(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }
}
