package io.davit.schema.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.error.Cause;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class CrdRulesTest {

    /** A CRD and the validation errors that kube-apiserver returned for it. */
    record RecordedCase(String name, ObjectNode crd, List<Cause> causes) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<RecordedCase> recordedCases() throws IOException {
        try (InputStream lines = Objects.requireNonNull(CrdRulesTest.class.getResourceAsStream("definitions.jsonl"))) {
            return new String(lines.readAllBytes(), StandardCharsets.UTF_8)
                    .lines().map(CrdRulesTest::parseRecordedCase).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("recordedCases")
    void reportsTheSameErrorsAsKubernetes(RecordedCase recorded) {
        CrdRules.applyDefaults(recorded.crd());
        CrdRules.recordStorageVersion(recorded.crd());

        List<Cause> causes = new ArrayList<>(validateMetadataName(recorded.crd()));
        causes.addAll(CrdRules.validateCreate(recorded.crd(), RuleChecker.NONE));

        assertThat(causes.stream().map(CrdRulesTest::normalize).toList())
                .containsExactlyInAnyOrderElementsOf(
                        recorded.causes().stream().map(CrdRulesTest::normalize).toList());
    }

    /** The list of versions is formatted differently, so only the error's detail is compared. */
    private static Cause normalize(Cause cause) {
        int value = cause.message().lastIndexOf("]: ");
        return cause.field().equals("spec.versions")
                        && (value >= 0 || cause.message().startsWith("*"))
                ? new Cause(cause.reason(), cause.message().substring(value < 0 ? 1 : value + 3), cause.field())
                : cause;
    }

    /** Validates the name with the metadata rules that apply to all kinds. */
    private static List<Cause> validateMetadataName(ObjectNode crd) {
        String name = crd.path("metadata").path("name").asString("");
        return Names.dns1123Subdomain(name).stream()
                .map(problem -> new Cause(
                        "FieldValueInvalid", "Invalid value: " + Json.quote(name) + ": " + problem, "metadata.name"))
                .toList();
    }

    private static RecordedCase parseRecordedCase(String line) {
        ObjectNode json = Json.parseObject(line.getBytes(StandardCharsets.UTF_8));
        List<Cause> causes = new ArrayList<>();
        json.path("causes")
                .forEach(each -> causes.add(new Cause(
                        each.get(1).asString(),
                        each.get(2).asString(),
                        each.get(0).asString())));
        return new RecordedCase(json.path("case").asString(), (ObjectNode) json.path("crd"), causes);
    }

    @Test
    void defaultsNamesAndConversion() {
        ObjectNode crd = parseObject("{'spec':{'group':'a.b','names':{'plural':'things','kind':'Thing'}}}");

        CrdRules.applyDefaults(crd);

        assertThat(crd.path("spec").path("names"))
                .isEqualTo(parseObject("{'plural':'things','kind':'Thing','singular':'thing','listKind':'ThingList'}"));
        assertThat(crd.path("spec").path("conversion")).isEqualTo(parseObject("{'strategy':'None'}"));
    }

    @Test
    void rejectsChangesToImmutableFieldsOfEstablishedCrd() {
        ObjectNode old = parseObject("{'metadata':{'name':'things.a.b'},'spec':{'group':'a.b','scope':'Namespaced',"
                + "'names':{'plural':'things','kind':'Thing'},'versions':[{'name':'v1','served':true,'storage':true,"
                + "'schema':{'openAPIV3Schema':{'type':'object'}}}]},'status':{'storedVersions':['v1'],"
                + "'conditions':[{'type':'Established','status':'True'}]}}");
        CrdRules.applyDefaults(old);
        ObjectNode crd = old.deepCopy();
        ObjectNode spec = (ObjectNode) crd.path("spec");
        spec.put("scope", "Cluster");
        ((ObjectNode) spec.path("names")).put("plural", "others").put("kind", "Other");
        ((ObjectNode) spec.path("versions").get(0)).put("name", "v2");

        assertThat(CrdRules.validateUpdate(crd, old, RuleChecker.NONE))
                .extracting(Cause::field)
                .containsExactly(
                        "spec.scope",
                        "spec.names.kind",
                        "spec.names.plural",
                        "status.storedVersions",
                        "status.storedVersions[0]");
    }

    @Test
    void warnsOfUnsupportedFormats() {
        assertThat(
                        CrdRules.warnings(
                                parseObject(
                                        "{'spec':{'versions':[{'schema':{'openAPIV3Schema':{'properties':{"
                                                + "'a':{'format':'colour-name'},'b':{'items':{'format':'date-time'}},'c':{'type':'integer','format':'int32'},'d':{'type':'number','format':'int64'}}}}}]}}")))
                .containsExactly("unrecognized format \"colour-name\"", "unrecognized format \"int64\"");
    }

    @Test
    void validatesRandomCrdsWithoutThrowing() {
        Random random = new Random(23);
        for (int i = 0; i < 5_000; i++) {
            ObjectNode crd = parseObject("{'metadata':{'name':'x'}}");
            crd.set("spec", randomJson(random, 7));
            crd.set("status", randomJson(random, 3));
            CrdRules.applyDefaults(crd);
            CrdRules.recordStorageVersion(crd);
            assertThat(CrdRules.validateCreate(crd, RuleChecker.NONE)).isNotEmpty();
            assertThat(CrdRules.validateUpdate(crd, crd, RuleChecker.NONE)).isNotNull();
            assertThat(CrdRules.warnings(crd)).isNotNull();
            assertThat(NamesDecision.of(crd, List.of(crd))).isNotNull();
        }
    }

    private static final String[] CRD_FIELD_NAMES = {
        "versions",
        "schema",
        "openAPIV3Schema",
        "properties",
        "items",
        "additionalProperties",
        "metadata",
        "anyOf",
        "not",
        "default",
        "type",
        "names",
        "kind",
        "conversion",
        "webhook",
        "clientConfig",
        "service",
        "subresources",
        "scale",
        "status",
        "enum",
        "x-kubernetes-list-type",
        "x-kubernetes-list-map-keys",
        "x-kubernetes-validations",
        "selectableFields",
        "name",
        "storage",
        "additionalPrinterColumns",
        "jsonPath",
        "pattern",
        "format",
        "required",
        "acceptedNames",
        "shortNames",
        "storedVersions",
    };

    private static JsonNode randomJson(Random random, int depth) {
        String[] words = {
            "object", "array", "string", "map", "set", "None", "Webhook", ".a.b", "v1", "(", "", "Cluster", "['a"
        };
        switch (random.nextInt(depth > 0 ? 8 : 3)) {
            case 0:
                return parseObject("{'x':" + new String[] {"null", "true", "1", "-2.5"}[random.nextInt(4)] + "}")
                        .path("x");
            case 1, 2:
                return Json.object()
                        .put("x", words[random.nextInt(words.length)])
                        .path("x");
            case 3:
                return Json.array().add(randomJson(random, depth - 1)).add(randomJson(random, depth - 1));
            default:
                ObjectNode map = Json.object();
                for (int n = random.nextInt(8); n >= 0; n--) {
                    map.set(CRD_FIELD_NAMES[random.nextInt(CRD_FIELD_NAMES.length)], randomJson(random, depth - 1));
                }
                return map;
        }
    }

    private static ObjectNode parseObject(String text) {
        return Json.parseObject(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
