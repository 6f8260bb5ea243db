package io.davit.operator.runtime.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Conversion;
import io.davit.operator.FieldConversion;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.api.PackedAnnotations;
import io.davit.operator.runtime.api.UnconvertedValue;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConversionsTest {
    record OldPort(String name, Integer port, String opens) {}

    record Port(
            String name,
            Integer number,
            String zone,
            Time opens,
            @Default("1") Integer weight) {}

    record Scale(Integer replicas, Integer surge) {}

    record Time(int hour, @Default("0") Integer minute) {
        static Time parse(String text) {
            String[] parts = text.split(":", 2);
            return new Time(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        }

        String format() {
            return hour + ":" + minute;
        }
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class V1 extends CustomResource<V1.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                Integer size, String at, URI link, Duration every, List<OldPort> ports, OldPort admin, String legacy) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Note")
    public static class V2 extends CustomResource<V2.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                Scale scale,
                Time at,
                URI link,
                Duration every,
                List<Port> endpoints,
                Port admin,
                String zone,
                Set<String> tags,
                List<Port> extra) {}
    }

    @Group("example.org")
    @Version(value = "v3", storage = false)
    @Kind("Note")
    public static class V3 extends CustomResource<V3.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(Integer copies) {}
    }

    private static final ObjectMapper MAPPER = new KubernetesJson().mapper();
    private static final FieldConversion<V1, V2> FIELDS = FieldConversion.between(V1.class, V2.class)
            .rename("spec.size", "spec.scale.replicas")
            .rename("spec.ports", "spec.endpoints")
            .rename("spec.ports[*].port", "spec.endpoints[*].number")
            .convert("spec.ports[*].opens", "spec.endpoints[*].opens", Time::parse, Time::format)
            .convert("spec.at", Time::parse, Time::format);

    private Conversions conversions = new Conversions(
            MAPPER,
            List.of(FIELDS, FieldConversion.between(V2.class, V3.class).rename("spec.scale.replicas", "spec.copies")));

    private static JsonNode json(String text) {
        try {
            return MAPPER.reader()
                    .with(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .readTree(text.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static ObjectNode note(String version, String spec) {
        return (ObjectNode) json("{apiVersion: 'example.org/%s', kind: 'Note', metadata: {name: 'a'}, spec: %s}"
                .formatted(version, spec));
    }

    private ObjectNode to(String version, ObjectNode note) {
        return conversions.convert(note, "example.org/" + version);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            v1 | {size: 5, at: '4:30'}                  | v2 | {scale: {replicas: 5}, at: {hour: 4, minute: 30}} | 0
            v1 | {link: 'a b', every: '90m', other: 1}  | v2 | {link: 'a b', every: '90m', other: 1}             | 0
            v1 | {ports: [{port: 1}, {}]}               | v2 | {endpoints: [{number: 1}, {}]}                    | 0
            v1 | null                                   | v2 | null                                              | 0
            v1 | {at: '04:00', legacy: 'x'}             | v2 | {at: {hour: 4, minute: 0}}                        | 2
            v1 | {at: 'noon'}                           | v2 | {}                                                | 2
            v2 | {at: {hour: 4}, scale: {}}             | v1 | {at: '4:0'}                                       | 2
            v2 | {zone: 'x', tags: ['b', 'c', 'a']}     | v1 | {}                                                | 4
            v2 | {extra: [{name: 'b', zone: 'x'}, {name: 'a'}]} | v1 | {}                                        | 3
            v2 | {endpoints: [{zone: 'x'}, {zone: 'y'}]} | v1 | {ports: [{}, {}]}                                | 2
            v1 | {size: 5, legacy: 'x', at: 'noon'}     | v3 | {copies: 5}                                       | 3
            """)
    void changesOnlyWhatHasMovedAndRestoresTheRest(
            String from, String spec, String target, String expected, int annotations) {
        ObjectNode converted = to(target, note(from, spec));

        assertThat(converted.get("spec")).isEqualTo(json(expected));
        assertThat(converted.at("/metadata/annotations")).hasSize(annotations);
        assertThat(to(from, converted)).isEqualTo(note(from, spec));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {endpoints: [{name: 'a', zone: 'x'}]}              | {ports: [{name: 'b'}, {name: 'a', port: 1}]} | {endpoints: [{name: 'b'}, {name: 'a', number: 1, zone: 'x'}]}
            {endpoints: [{name: 'a', zone: 'x'}]}              | {ports: [{name: 'b'}]}          | {endpoints: [{name: 'b'}]}
            {endpoints: [{number: 1, zone: 'x'}, {number: 2}]} | {ports: [{port: 2}, {port: 1}]} | {endpoints: [{number: 2}, {number: 1, zone: 'x'}]}
            {endpoints: [{number: 1, zone: 'x'}, {number: 2}]} | {ports: []}                     | {endpoints: []}
            {endpoints: [{number: 1, weight: 1}]}              | {ports: [{port: 2}]}            | {endpoints: [{number: 2}]}
            {endpoints: [{number: 1, zone: 'x'}, {number: 2}]} | {ports: [{port: 2}]}            | {endpoints: [{number: 2}]}
            {admin: {name: 'a', zone: 'x'}, zone: 'y'}         | {}                              | {zone: 'y'}
            {scale: {replicas: 1, surge: 2}}                   | {}                              | {scale: {surge: 2}}
            {at: {hour: 4}}                                    | {at: '4:30'}                    | {at: {hour: 4, minute: 30}}
            """)
    void followsAnEditInTheOtherVersion(String original, String edited, String expected) {
        ObjectNode old = to("v1", note("v2", original)).set("spec", json(edited));

        assertThat(to("v2", old)).isEqualTo(note("v2", expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [{number: 1, zone: 'x'}, {number: 2, zone: 'y'}] | [{port: 3}, {port: 4}]              | x,y
            [{number: 1, zone: 'x'}, {number: 2}]            | [{port: 3}, {port: 2}]              | x
            [{number: 1, zone: 'x'}, {number: 1, zone: 'y'}] | [{port: 1}]                         | x,y
            [{name: 'a', zone: 'x'}]                         | [{name: 'a', port: 1}, {name: 'a'}] | x
            """)
    void keepsAndReportsValuesWhoseElementsCannotBeIdentified(String original, String edited, String values) {
        ObjectNode old =
                to("v1", note("v2", "{endpoints: " + original + "}")).set("spec", json("{ports: " + edited + "}"));

        ObjectNode converted = to("v2", old);

        assertThat(converted.get("spec").findValues("zone")).isEmpty();
        assertThat(UnconvertedValue.readAll(converted).getFirst().unmatchedValues())
                .map(JsonNode::asText)
                .containsExactly(values.split(",", -1));
        assertThat(UnconvertedValue.findProblem(converted).orElseThrow())
                .startsWith("spec.endpoints[0].zone: its list was edited in v1");
        assertThat(UnconvertedValue.findProblem(to("v1", converted))).isEmpty();
        assertThat(to("v2", to("v1", converted))).isEqualTo(converted);

        converted.withObject("/metadata/annotations").remove(UnconvertedValue.ANNOTATION);
        assertThat(UnconvertedValue.findProblem(to("v2", to("v1", converted)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"04:00", "noon"})
    void anEditedElementReplacesTheFieldsThatBothVersionsHave(String opens) {
        ObjectNode edited = to("v2", note("v1", "{ports: [{opens: '" + opens + "'}]}"))
                .set("spec", json("{endpoints: [{opens: {hour: 5, minute: 30}}]}"));

        assertThat(to("v1", edited)).isEqualTo(note("v1", "{ports: [{opens: '5:30'}]}"));
    }

    @Test
    void aRemovedFieldStaysRemoved() {
        ObjectNode read = to("v2", to("v1", note("v2", "{zone: 'x'}")));
        assertThat(read.withObjectProperty("spec").remove("zone")).isEqualTo(json("'x'"));

        assertThat(to("v1", read)).isEqualTo(note("v1", "{}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            missing-fields | v2 | {zone: 'x', tags: ['b', 'a'], scale: {replicas: 1, surge: 2}}
            list-elements  | v2 | {endpoints: [{name: 'a', zone: 'x'}, {number: 1, zone: 'y'}], extra: [{name: 'b'}]}
            spelling       | v1 | {at: '04:00', legacy: 'x'}
            unconvertible  | v1 | {at: 'noon'}
            two-steps      | v1 | {size: 5, legacy: 'x'}
            """)
    void restoresTheValuesThatReleaseAad822a5Preserved(String name, String version, String spec) throws IOException {
        ObjectNode stored = (ObjectNode) MAPPER.readTree(Path.of("src/test/resources/releases/aad822a5/converted.json")
                        .toFile())
                .required(name);
        assertThat(stored.at("/metadata/annotations")).isNotEmpty();

        assertThat(to(version, stored)).isEqualTo(note(version, spec));
    }

    @Test
    void theStoredFormatIsStable() {
        assertThat(to("v1", note("v2", "{endpoints: [{number: 1, zone: 'x'}]}"))
                        .at("/metadata/annotations")
                        .properties())
                .singleElement()
                .satisfies(
                        annotation -> assertThat(annotation.getKey() + " "
                                        + annotation.getValue().asText().replace('"', '\''))
                                .isEqualTo(
                                        "v2.conversion.davit.io/66ea5c958a7139f6 {'path':['spec','endpoints',"
                                                + "{'index':0,'digest':-1198533225623560510,'occurrence':0,'occurrences':1,'others':0},'zone'],'value':'x'}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{path: ['spec', 'scale', 'replicas'], value: 1000, replaces: 1}",
                "{path: ['spec', 'link'], value: 'urn:a'}",
                "{path: ['spec', 'zone'], value: 7}",
                "{path: ['spec', 'zone', 'a'], value: 7}",
                "{path: ['status', 'conditions'], value: []}",
                "{path: ['metadata', 'uid'], value: 'b'}",
                "{path: [{}, 3]}",
                "{path: ['spec', 'extra', {key: {name: 'a'}}]}",
                "[]"
            })
    void anAnnotationCannotOverrideWhatTheApiServerHasValidated(String annotation) {
        ObjectNode forged = to("v1", note("v2", "{scale: {replicas: 1, surge: 2}}"));
        forged.withObject("/metadata/annotations")
                .put("v2.conversion.davit.io/1", json(annotation).toString());

        ObjectNode converted = to("v2", forged);
        converted.withObjectProperty("metadata").remove("annotations");

        assertThat(converted).isEqualTo(note("v2", "{scale: {replicas: 1, surge: 2}}"));
    }

    @Test
    void anUnconvertedValueIsNotAbsentUntilItIsReplaced() {
        ObjectNode converted = to("v2", note("v1", "{at: 'noon'}"));
        assertThat(UnconvertedValue.findProblem(converted).orElseThrow())
                .startsWith("spec.at: cannot be converted from v1 to v2")
                .doesNotContain("noon");

        converted.set("spec", json("{at: {hour: 12, minute: 0}}"));

        assertThat(UnconvertedValue.findProblem(converted)).isEmpty();
        assertThat(to("v1", converted)).isEqualTo(note("v1", "{at: '12:0'}"));
    }

    @Test
    void oneRuleRenamesAndConvertsAField() {
        conversions = new Conversions(
                MAPPER,
                List.of(FieldConversion.between(V1.class, V2.class)
                        .convert(
                                "spec.legacy",
                                "spec.scale.surge",
                                (String text) -> Integer.valueOf(text),
                                String::valueOf)));

        assertThat(to("v2", note("v1", "{legacy: '3'}"))).isEqualTo(note("v2", "{scale: {surge: 3}}"));
        assertThat(to("v1", note("v2", "{scale: {surge: 3}}"))).isEqualTo(note("v1", "{legacy: '3'}"));
    }

    private static String randomText(int bytes) {
        byte[] random = new byte[bytes];
        new Random(1).nextBytes(random);
        return Base64.getEncoder().encodeToString(random);
    }

    private static String endpoints(int count, String format) {
        return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(",", "[", "]"));
    }

    private static ObjectNode withFullAnnotations(ObjectNode note) {
        note.withObject("/metadata/annotations").put("a", "x".repeat(256 * 1024 - 1));
        return note;
    }

    private static void assertThatApiServerAccepts(ObjectNode converted) {
        assertThat(AnnotationLimit.sizeOf(JsonTrees.annotations(converted))).isLessThanOrEqualTo(256 * 1024);
        assertThatNoException()
                .isThrownBy(() -> ConvertedObjects.requireAcceptable(converted, converted.get("metadata")));
    }

    static Stream<Named<ObjectNode>> largeNotes() {
        return Stream.of(
                Named.of(
                        "a list with keys",
                        note("v2", "{endpoints: %s}".formatted(endpoints(2000, "{name: 'n%d', zone: 'x'}")))),
                Named.of(
                        "a list without keys",
                        note("v2", "{endpoints: %s}".formatted(endpoints(2000, "{number: %d, zone: 'x'}")))),
                Named.of("random text", note("v2", "{zone: '%s', tags: ['a']}".formatted(randomText(600_000)))),
                Named.of("full annotations", withFullAnnotations(note("v2", "{zone: 'x'}"))));
    }

    @ParameterizedTest
    @MethodSource("largeNotes")
    void preservesValuesBeyondTheLimitForAnnotations(ObjectNode note) {
        for (String version : List.of("v1", "v3")) {
            ObjectNode converted = to(version, note);

            assertThatApiServerAccepts(converted);
            assertThat(UnconvertedValue.findProblem(converted)).isEmpty();
            assertThat(to("v2", converted)).isEqualTo(note);
        }
    }

    @Test
    void restoresTheValuesThatReleaseAe011381Packed() throws IOException {
        JsonNode released;
        try (InputStream fixture = new GZIPInputStream(
                Files.newInputStream(Path.of("src/test/resources/releases/ae011381/packed.json.gz")))) {
            released = MAPPER.readTree(fixture);
        }
        assertThat(released).hasSize(4).allMatch(note -> note.toString().contains(PackedAnnotations.PREFIX));

        largeNotes()
                .filter(note -> !note.getName().equals("random text"))
                .forEach(note -> assertThat(to("v2", (ObjectNode) released.required(note.getName())))
                        .isEqualTo(note.getPayload()));
        ObjectNode failed = (ObjectNode) released.required("a failure");
        assertThat(UnconvertedValue.findProblem(failed).orElseThrow()).contains("spec.at: cannot be converted");
        assertThat(to("v1", failed)).isEqualTo(withFullAnnotations(note("v1", "{at: 'noon'}")));
    }

    @Test
    void packedValuesFollowAnEditInTheOtherVersion() {
        ObjectNode old =
                to("v1", note("v2", "{endpoints: %s}".formatted(endpoints(3000, "{name: 'n%1$d', zone: 'z%1$d'}"))));
        assertThat(old.at("/metadata/annotations")).hasSize(1);
        assertThat(old.get("metadata").has("labels")).isFalse();

        old.set("spec", json("{ports: [{name: 'n7', port: 1}]}"));

        assertThat(to("v2", old)).isEqualTo(note("v2", "{endpoints: [{name: 'n7', number: 1, zone: 'z7'}]}"));
    }

    @Test
    void reportsAFailureForWhichTheAnnotationsHaveNoSpace() {
        ObjectNode original = withFullAnnotations(note("v1", "{at: 'noon'}"));

        ObjectNode converted = to("v2", original);

        assertThatApiServerAccepts(converted);
        assertThat(UnconvertedValue.findProblem(converted).orElseThrow())
                .contains("spec.at: cannot be converted", "label conversion.davit.io/packed-failures");
        assertThat(to("v1", converted)).isEqualTo(original);
    }

    @Test
    void aDamagedPackStallsItsResourceAndFailsOnlyTheApplyThatHasDamagedIt() {
        ObjectNode merged = withFullAnnotations(note("v2", "{zone: 'x'}"));
        merged.withObjectProperty("metadata").put("resourceVersion", "1");
        ObjectNode old = to("v1", merged);
        ObjectNode labels = old.withObject("/metadata/labels");
        String pack = labels.fieldNames().next();
        assertThat(to("v2", old)).isEqualTo(merged);

        labels.remove(pack + ".1");
        assertThatThrownBy(() -> to("v2", old)).hasMessageContaining("server-side apply would lose");

        old.withObjectProperty("metadata").put("resourceVersion", "2");
        assertThat(UnconvertedValue.findProblem(to("v2", old)).orElseThrow()).contains(pack, "damaged");
        assertThat(to("v1", to("v2", old))).isEqualTo(old);

        labels.remove(pack);
        assertThat(to("v2", old).get("metadata").has("labels")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Apply  | v2 |        | {'f:zone': {}, 'f:link': {}}                                  | true
            Apply  | v2 |        | {'f:zone': {}}                                                | false
            Apply  | v2 |        | {'f:endpoints': {'k:{`name`:`b`}': {'.': {}}}}                | true
            Apply  | v2 |        | {'f:endpoints': {'k:{`name`:`a`}': {'f:zone': {}}}}           | true
            Apply  | v2 |        | {'f:endpoints': {'k:{`name`:`a`}': {'.': {}, 'f:name': {}}}}  | false
            Apply  | v2 |        | {'f:other': {'v:2': {}}}                                      | true
            Apply  | v2 |        | {'f:other': {'v:1': {}}}                                      | false
            Apply  | v3 |        | {'f:copies': {}}                                              | false
            Apply  | v3 |        | {'f:copies': {}, 'f:removed': {}}                             | true
            Apply  | v1 |        | {'f:link': {}}                                                | false
            Apply  | v2 | status | {'f:link': {}}                                                | false
            Update | v2 |        | {'f:link': {}}                                                | false
            """)
    void addsEmptyPacksOnlyWhileAnApplyInAnotherVersionRemovesFields(
            String operation, String version, @Nullable String subresource, String applied, boolean added) {
        ObjectNode note = note("v2", "{zone: 'x', scale: {replicas: 1}, endpoints: [{name: 'a'}], other: [1]}");
        note.withObjectProperty("metadata")
                .put("resourceVersion", "1")
                .putArray("managedFields")
                .addObject()
                .put("operation", operation)
                .put("apiVersion", "example.org/" + version)
                .put("subresource", subresource == null ? "" : subresource)
                .putObject("fieldsV1")
                .set("f:spec", json(applied.replace("`", "\\\"")));

        ObjectNode converted = to("v1", note);

        assertThat(converted.at("/metadata/annotations")).hasSize(added ? 2 : 1);
        assertThat(converted.at("/metadata/labels")).hasSize(added ? 1 : 0);
        assertThat(to("v2", converted)).isEqualTo(note);
    }

    @Test
    void aPackCannotAddOtherAnnotationsOrExhaustTheHeap() {
        ObjectNode forged = note("v1", "{}");
        ObjectNode annotations = forged.withObject("/metadata/annotations");
        annotations.put(
                PackedAnnotations.PREFIX + "1", PackedAnnotations.encode(new TreeMap<>(Map.of("approved", "true"))));
        assertThat(to("v2", forged)).isEqualTo(note("v2", "{}"));

        annotations.put(
                PackedAnnotations.PREFIX + "1",
                PackedAnnotations.encode(new TreeMap<>(Map.of("v2.conversion.davit.io/1", "x".repeat(20 << 20)))));
        assertThat(UnconvertedValue.findProblem(to("v2", forged)).orElseThrow()).contains("damaged");
    }

    @Test
    void thePackedFormatIsStable() {
        ObjectNode inAnnotation = note("v1", "{}");
        inAnnotation
                .withObject("/metadata/annotations")
                .put(
                        "conversion.davit.io/packed-1",
                        "H4sIAAAAAAACAxXKQQqAIBAF0KvIX4dRy67StBAbSAhH0oZIvHu5e4tXobP1EpWvHCTa3WkoNsg4YTGohOTKQb9XQk7sCYMhvBKZsHWqO2/ugfAQGtoHEZkIqlIAAAA=");
        ObjectNode inLabels = note("v1", "{}");
        inLabels.withObject("/metadata/labels")
                .put("conversion.davit.io/packed-1", "3")
                .put(
                        "conversion.davit.io/packed-1.0",
                        "xH4sIAAAAAAACAxXKQQqAIBAF0KvIX4dRy67StBAbSAhH0oZIvHu5e4tXobP1Ex")
                .put(
                        "conversion.davit.io/packed-1.1",
                        "xpWvHCTa3WkoNsg4YTGohOTKQb9XQk7sCYMhvBKZsHWqO2_ugfAQGtoHEZkIqlx")
                .put("conversion.davit.io/packed-1.2", "xIAAAA.x");

        assertThat(List.of(to("v2", inAnnotation), to("v2", inLabels))).containsOnly(note("v2", "{zone: 'x'}"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"path\": [\"spec\", \"zone\"], \"value\": 1e999, \"replaces\": 1e999}",
                "{\"path\": [\"spec\", \"endpoints\", {\"key\": 1e999}, \"zone\"], \"value\": 1}",
                "{\"path\": [\"spec\", {}, 7], \"value\": 1, \"lostParents\": -2147483648}",
                "[{\"from\": \"v1\", \"to\": \"v2\", \"placeholders\": {\"/spec\": 1e999}}]",
                "[{\"from\": \"v1\", \"to\": \"v2\", \"placeholders\": {\"/spec/99999999999/~\": 1}}]",
                "{\"path\": ["
            })
    void noAnnotationFailsAConversion(String annotation) {
        ObjectNode forged = note("v1", "{size: 1, ports: [{name: 'a'}]}");
        forged.withObjectProperty("metadata").put("resourceVersion", "1");
        forged.withObject("/metadata/annotations")
                .put("v2.conversion.davit.io/1", annotation)
                .put("v3.conversion.davit.io/1", annotation)
                .put(UnconvertedValue.ANNOTATION, annotation);

        assertThat(to("v2", forged).at("/spec/scale/replicas")).isEqualTo(json("1"));
    }

    @Test
    void aFunctionThatOverflowsTheStackStallsOnlyItsResource() {
        conversions = new Conversions(
                MAPPER,
                List.of(FieldConversion.between(V1.class, V2.class)
                        .<String, Time>convert(
                                "spec.at",
                                text -> {
                                    throw new StackOverflowError();
                                },
                                Time::format)));

        ObjectNode converted = to("v2", note("v1", "{at: '4:30'}"));

        assertThat(UnconvertedValue.findProblem(converted).orElseThrow()).contains("StackOverflowError");
        assertThat(to("v1", converted)).isEqualTo(note("v1", "{at: '4:30'}"));
    }

    @Test
    void aConversionBeanCannotExceedTheLimitForAnnotations() {
        conversions = new Conversions(MAPPER, List.of(new WholeObjects()));
        ObjectNode original = note("v2", "{words: ['a'], zone: '%s'}".formatted("x".repeat(300_000)));

        ObjectNode converted = to("v1", original);

        assertThatApiServerAccepts(converted);
        assertThat(UnconvertedValue.findProblem(converted)).isPresent();
        assertThat(to("v2", converted)).isEqualTo(original);
    }

    @Test
    void rejectsRulesThatDoNotFitTheClasses() {
        Map.of(
                        FIELDS.rename("spec.legacy", "spec.zome"),
                        "V2 has no field spec.zome",
                        FIELDS.rename("spec.size", "spec.zone"),
                        "spec.size is covered by more than one rule",
                        FIELDS.rename("spec.ports[*].name", "spec.zone"),
                        "not in the same list",
                        FIELDS.rename("metadata.name", "spec.zone"),
                        "outside the metadata")
                .forEach((bean, message) -> assertThatThrownBy(() -> new Conversions(MAPPER, List.of(bean)))
                        .hasMessageContaining(message));
    }

    @Group("example.org")
    @Version("v1")
    @Kind("Note")
    public static class Line extends CustomResource<Line.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(String text, URI link, Duration every) {}
    }

    @Group("example.org")
    @Version(value = "v2", storage = false)
    @Kind("Note")
    public static class Words extends CustomResource<Words.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(
                List<String> words,
                URI link,
                Duration every,
                @Nullable String zone) {}
    }

    static class WholeObjects implements Conversion<Line, Words> {
        @Override
        public Words fromStored(Line line) {
            Words words = new Words();
            Line.Spec spec = line.getSpec();
            words.setMetadata(line.getMetadata());
            words.setSpec(new Words.Spec(
                    List.of(spec.text().split(" ", -1)),
                    spec.link(),
                    spec.every(),
                    line.getMetadata().getAnnotations().remove("zone")));
            return words;
        }

        @Override
        public Line toStored(Words words) {
            Line line = new Line();
            Words.Spec spec = words.getSpec();
            if (spec.words().isEmpty()) {
                throw new IllegalArgumentException("the schema requires a word");
            }
            line.setSpec(new Line.Spec(String.join(" ", spec.words()), spec.link(), spec.every()));
            if (spec.zone() != null) {
                line.getMetadata().setAnnotations(Map.of("zone", spec.zone()));
            }
            return line;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {words: ['a', 'b'], link: 'a b', every: '90m'} | {text: 'a b', link: 'a b', every: '90m'} | false
            {words: ['a b'], zone: 'x'}                    | {text: 'a b'}                            | false
            {every: '90m', zone: 'x'}                      | {every: '90m'}                           | true
            """)
    void aConversionBeanNeitherFailsNorRespells(String spec, String expected, boolean incomplete) {
        conversions = new Conversions(MAPPER, List.of(new WholeObjects()));
        ObjectNode original = note("v2", spec);
        original.withObject("/metadata/annotations").put("team", "a");

        ObjectNode converted = to("v1", original);

        assertThat(converted.get("spec")).isEqualTo(json(expected));
        assertThat(UnconvertedValue.findProblem(converted).isPresent()).isEqualTo(incomplete);
        assertThat(to("v2", converted)).isEqualTo(original);
    }
}
