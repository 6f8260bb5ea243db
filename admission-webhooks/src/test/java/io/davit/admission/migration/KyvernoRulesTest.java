package io.davit.admission.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.builtin.CheckableKind;
import io.davit.admission.manifest.Manifest;
import io.davit.kinds.codec.YamlBody;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.patch.JsonPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Holds both the translation and the Kyverno CLI to the results in {@code rules.yaml}. */
class KyvernoRulesTest {

    private static final Path EXAMPLES_DIRECTORY = Path.of("src/test/resources/io/davit/admission/migration");

    private static final Pattern PRINTED_OBJECT_PATTERN = Pattern.compile("(?ms)^apiVersion.*?(?=^---)");
    private static final Pattern PRINTED_ERROR_PATTERN = Pattern.compile("error while applying.*/(\\S+)");

    static Stream<Named<JsonNode>> examples() throws IOException, YamlBody.InvalidYamlException {
        return YamlBody.read(Files.readAllBytes(EXAMPLES_DIRECTORY.resolve("rules.yaml")))
                .root()
                .valueStream()
                .map(each -> Named.of(each.path("name").asString(), each));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void translatedPolicyProducesExpectedResult(JsonNode example) throws IOException {
        example.path("changes").forEach(patch -> ((ArrayNode) patch).removeIf(each -> each.has("onlyInKyverno")));
        ImportedPolicies policies = new ImportedPolicies(toClusterPolicy(example));
        for (ObjectNode object : readObjects(example)) {
            ImportedPolicies.Response response = policies.admitCreate(object);
            assertExpectedResult(
                    example, object, !response.denials().isEmpty(), Objects.requireNonNull(response.object()));
            if (example.has("validate")) {
                assertThat(response.denials()).noneMatch(each -> each.contains("resulted in error"));
            }
        }
    }

    @Tag("e2e")
    @ParameterizedTest
    @MethodSource("examples")
    void kyvernoCliProducesExpectedResult(JsonNode example, @TempDir Path directory)
            throws IOException, InterruptedException {
        Path policy = Files.writeString(directory.resolve("policy.yaml"), toClusterPolicy(example));
        Path log = directory.resolve("output");
        Process kyverno = new ProcessBuilder(
                        "kyverno",
                        "apply",
                        policy.toString(),
                        "--resource=" + objectsFile(example),
                        "--continue-on-fail",
                        "--policy-report=" + example.has("validate"),
                        "--output-format=json")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(kyverno.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            kyverno.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(output).contains("pass").doesNotContain("Policies Skipped");
        List<String> rejected = Stream.concat(
                        PRINTED_ERROR_PATTERN.matcher(output).results().map(each -> each.group(1)),
                        output.lines()
                                .filter(line -> line.startsWith("{"))
                                .flatMap(report ->
                                        Json.parse(report).path("results").valueStream())
                                .filter(each -> each.path("result").asString().matches("fail|error"))
                                .map(each -> each.at("/resources/0/name").asString()))
                .toList();
        for (ObjectNode object : readObjects(example)) {
            String name = Meta.of(object).name();
            ObjectNode result = PRINTED_OBJECT_PATTERN
                    .matcher(output)
                    .results()
                    .flatMap(each -> ImportedPolicies.parseObjects(each.group()).stream())
                    .filter(each -> Meta.of(each).name().equals(name))
                    .findFirst()
                    .orElse(object);
            assertExpectedResult(example, object, rejected.contains(name), result);
        }
    }

    private static void assertExpectedResult(JsonNode example, ObjectNode object, boolean rejected, ObjectNode result) {
        String name = Meta.of(object).name();
        assertThat(rejected)
                .as("%s is rejected", name)
                .isEqualTo(Fields.strings(example, "rejects").contains(name));
        ArrayNode changes = example.path("changes").path(name) instanceof ArrayNode patch ? patch : Json.array();
        if (!(JsonPatch.of(changes).tryOn(object.deepCopy())
                instanceof JsonPatch.Result.Patched(ObjectNode expected))) {
            throw new AssertionError("the changes do not apply to " + name);
        }
        assertThat(normalize(result)).isEqualTo(normalize(expected));
    }

    private static String normalize(ObjectNode object) {
        return Json.text(Json.sorted(CheckableKind.of(Manifest.kindOf(object))
                .map(kind -> kind.withDefaults(object))
                .orElse(object)));
    }

    private static Path objectsFile(JsonNode example) {
        return EXAMPLES_DIRECTORY.resolve(example.path("objects").asString("objects.yaml"));
    }

    private static List<ObjectNode> readObjects(JsonNode example) throws IOException {
        return ImportedPolicies.parseObjects(Files.readString(objectsFile(example)));
    }

    private static String toClusterPolicy(JsonNode example) throws IOException {
        ObjectNode rule = ((ObjectNode) example).deepCopy().without(List.of("objects", "rejects", "changes"));
        rule.put("name", "example")
                .withArray("/match/resources/kinds")
                .add(readObjects(example).getFirst().path("kind"));
        return """
                apiVersion: kyverno.io/v1
                kind: ClusterPolicy
                metadata: {name: example}
                spec: {validationFailureAction: Enforce, background: false, rules: [%s]}
                """.formatted(Json.text(rule));
    }
}
