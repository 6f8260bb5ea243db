package io.davit.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class JsonPatchTest {

    private static final String TARGET_JSON = "{'data':{'a':'1'},'list':['b'],'odd':{'a/b':1,'m~n':2}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[{'op':'add','path':'/list/-','value':'d'},{'op':'add','path':'/list/0','value':'a'},{'op':'add','path':'/list/2','value':'c'}]|/list|['a','b','c','d']",
                "[{'op':'add','path':'/list/-1','value':'z'}]|/list|['b','z']",
                "[{'op':'remove','path':'/list/-1'}]|/list|[]",
                "[{'op':'replace','path':'/data/new','value':'n'}]|/data|{'a':'1','new':'n'}",
                "[{'op':'add','path':'/data/b'}]|/data|{'a':'1','b':null}",
                "[{'op':'copy','from':'/data/none','path':'/data/b'}]|/data|{'a':'1','b':null}",
                "[{'op':'move','from':'/data/a','path':'/data/b'}]|/data|{'b':'1'}",
                "[{'op':'test','path':'/odd/a~1b','value':1},{'op':'replace','path':'/odd/m~0n','value':3}]|/odd|{'a/b':1,'m~n':3}",
                "[{'op':'test','path':'/data/none','value':null},{'op':'test','path':'/data','value':{'a':'1'}}]|/data|{'a':'1'}",
                "[{'op':'replace','path':'','value':{'data':1}}]|/data|1",
                "null|/data|{'a':'1'}",
                "[]|/data|{'a':'1'}",
            })
    void appliesOperations(String patch, String pointer, String expected) {
        ObjectNode object = (ObjectNode) json(TARGET_JSON);

        ObjectNode result = JsonPatch.apply(object, bytes(patch));

        assertThat(result.at(pointer)).isEqualTo(json(expected));
        assertThat(object).isEqualTo(json(TARGET_JSON));
    }

    @Test
    void ignoresPathTextBeforeFirstSlash() {
        assertThat(apply("[{'op':'add','path':'data/b','value':1}]").path("b").intValue())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'op':'add'}|400|error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp",
                "[1]|400|error decoding patch: json: cannot unmarshal number into Go value of type handlers.jsonPatchOp",
                "[{'op':'add','path':5}]|400|error decoding patch: json: cannot unmarshal number into Go struct field jsonPatchOp.path of type string",
                "[{|400|error decoding patch: unexpected end of JSON input",
            })
    void rejectsMalformedPatches(String patch, int code, String message) {
        assertThatThrownBy(() -> apply(patch))
                .asInstanceOf(type(ApiException.class))
                .satisfies(e -> assertThat(e.code()).isEqualTo(code))
                .extracting(ApiException::message)
                .isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[{'op':'merge','path':'/data/b','value':1}]",
                "[{'op':'ADD','path':'/data/b','value':1}]",
                "[{}]",
                "[null]",
                "[{'op':'add','value':1}]",
                "[{'op':'move','path':'/data/b'}]",
                "[{'op':'move','from':'/data/none','path':'/data/b'}]",
                "[{'op':'copy','path':'/data/b'}]",
                "[{'op':'remove','path':''}]",
                "[{'op':'remove','path':'/data/none'}]",
                "[{'op':'test','path':'','value':{}}]",
                "[{'op':'test','path':'/data/a','value':1}]",
                "[{'op':'add','path':'/list/9','value':1}]",
                "[{'op':'add','path':'/list/first','value':1}]",
                "[{'op':'add','path':'/none/-','value':1}]",
                "[{'op':'remove','path':'/list/-'}]",
                "[{'op':'remove','path':'/list/-9'}]",
                "[{'op':'add','path':'/data/a/b','value':1}]",
                "[{'op':'replace','path':'','value':[]}]",
            })
    void rejectsInapplicableOperations(String patch) {
        assertThatThrownBy(() -> apply(patch))
                .asInstanceOf(type(ApiException.class))
                .extracting(ApiException::code)
                .isEqualTo(422);
    }

    /** A value can have several JSON representations. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1|1.0,1e0,10e-1,1.00",
                "1.5|1.50,15e-1",
                "1000|1e3,1000.0,1E+3",
                "0|-0,0.0,-0.0",
                "1e+30|1e30,1000000000000000000000000000000",
                "'é'|'\\u00e9','\\u00E9'",
                "'a<b&c>'|'a\\u003cb\\u0026c\\u003e'",
                "'a/b'|'a\\/b'",
                "'😀'|'\\ud83d\\ude00'",
                "{'a':1,'b':[2]}|{ 'b' : [2.0], 'a':1 }",
            })
    void testOperationComparesParsedValues(String stored, String equivalentValues) {
        for (String text :
                equivalentValues.startsWith("{") ? List.of(equivalentValues) : List.of(equivalentValues.split(","))) {
            assertThat(testOperationPasses(stored, text)).as(text).isTrue();
            assertThat(testOperationPasses("{'in':[" + stored + "]}", "{'in':[" + text + "]}"))
                    .as("inside: " + text)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1|'1'",
                "1|true",
                "1|1.0000001",
                "'é'|'e\\u0301'",
                "'a'|'A'",
                "[1,2]|[2,1]",
                "[]|{}",
                "{}|null",
                "{'a':1}|{'a':1,'b':null}",
            })
    void testOperationDetectsDifferences(String stored, String tested) {
        assertThat(testOperationPasses(stored, tested)).isFalse();
        assertThat(testOperationPasses(tested, stored)).isFalse();
    }

    private static boolean testOperationPasses(String stored, String tested) {
        JsonPatch test = JsonPatch.parse(bytes("[{'op':'test','path':'/value','value':" + tested + "}]"));
        return test.tryOn((ObjectNode) json("{'value':" + stored + "}")) instanceof JsonPatch.Result.Patched;
    }

    @Test
    void rejectsTooManyOperationsBeforeValidatingThem() {
        assertThatThrownBy(() -> apply("[" + "{},".repeat(10_000) + "{}]"))
                .asInstanceOf(type(ApiException.class))
                .satisfies(e -> assertThat(e.code()).isEqualTo(413))
                .extracting(ApiException::message)
                .isEqualTo(
                        "Request entity too large: The allowed maximum operations in a JSON patch is 10000, got 10001");
    }

    @Test
    void reportsUnknownAndDuplicateOperationFields() {
        String patch = "[{'op':'add','path':'/x','value':1,'value':2,'why':'not'}]";

        assertThat(JsonPatch.parse(bytes(patch)).problems())
                .containsExactly("json patch duplicate field \"[0].value\"", "json patch unknown field \"[0].why\"");
    }

    @Test
    void limitsTheSizeOfCopyOperations() {
        List<String> operations = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            operations.add("{'op':'copy','from':'/data','path':'/data/x" + i + "'}");
        }

        assertThatThrownBy(() -> apply("[" + String.join(",", operations) + "]"))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void limitsNestingDepth() {
        List<String> operations = new ArrayList<>();
        String path = "/data";
        for (int i = 0; i < 15; i++) {
            operations.add("{'op':'copy','from':'/data','path':'" + path + "/d'}");
            path = path + "/d".repeat(1 << i);
        }

        assertThatThrownBy(() -> apply("[" + String.join(",", operations) + "]"))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void randomPatchesThrowOnlyApiExceptions() {
        Random random = new Random(11);
        String[] paths = {
            "",
            "/",
            "/data",
            "/data/a",
            "/list/0",
            "/list/-",
            "/list/-1",
            "/odd/a~1b",
            "/x/y/z",
            "data",
            "//",
            "/list/1e3",
            "/~2"
        };
        String[] ops = {"add", "remove", "replace", "move", "copy", "test", "no"};
        String[] values = {"1", "null", "{'a':{'b':[1,{}]}}", "[]", "'s'", "1.5"};
        for (int i = 0; i < 20_000; i++) {
            List<String> operations = new ArrayList<>();
            for (int n = random.nextInt(5); n >= 0; n--) {
                operations.add("{'op':'" + ops[random.nextInt(ops.length)] + "','path':'"
                        + paths[random.nextInt(paths.length)] + "','from':'" + paths[random.nextInt(paths.length)]
                        + "','value':" + values[random.nextInt(values.length)] + "}");
            }
            String patch = "[" + String.join(",", operations) + "]";
            try {
                assertThat(apply(patch)).isNotNull();
            } catch (ApiException e) {
                assertThat(e.code()).as(patch).isBetween(400, 499);
            }
        }
    }

    /** The inverse of an add is a remove, and that of a move is the opposite move. */
    @Test
    void anInversePatchRestoresTheDocument() {
        Random random = new Random(3);
        for (int i = 0; i < 2_000; i++) {
            String name = "k" + random.nextInt(5);
            int index = random.nextInt(2);
            String patch = "[{'op':'add','path':'/data/" + name + "','value':{'n':" + i + "}},"
                    + "{'op':'move','from':'/data/" + name + "','path':'/list/" + index + "'},"
                    + "{'op':'copy','from':'/list/" + index + "','path':'/copy'},"
                    + "{'op':'test','path':'/copy','value':{'n':" + i + "}},"
                    + "{'op':'remove','path':'/copy'},{'op':'remove','path':'/list/" + index + "'}]";
            assertThat(apply(patch)).isEqualTo(json(TARGET_JSON));
        }
    }

    private static ObjectNode apply(String patch) {
        return JsonPatch.apply((ObjectNode) json(TARGET_JSON), bytes(patch));
    }

    private static JsonNode json(String text) {
        return Json.parse(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }
}
