package io.davit.webhook.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class JsonPatchGeneratorTest {

    private static JsonNode parseJson(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    private static void assertPatch(String object, String before, String after, String operations)
            throws JsonProcessingException {
        assertThat(JsonPatchGenerator.compute(parseJson(object), parseJson(before), parseJson(after)))
                .isEqualTo(parseJson(operations));
    }

    @Test
    void patchesChangedFields() throws JsonProcessingException {
        assertPatch(
                "{'spec':{'a':1,'newer':true}}",
                "{'spec':{'a':1}}",
                "{'spec':{'a':2,'b':[3]}}",
                "[{'op':'replace','path':'/spec/a','value':2},{'op':'add','path':'/spec/b','value':[3]}]");
    }

    @Test
    void ignoresFieldsAddedOnlyBySerialization() throws JsonProcessingException {
        assertPatch("{'spec':{}}", "{'spec':{'suspend':false}}", "{'spec':{'suspend':false}}", "[]");
    }

    @Test
    void removesOnlyExistingFields() throws JsonProcessingException {
        assertPatch("{'a':1}", "{'a':1,'b':0}", "{}", "[{'op':'remove','path':'/a'}]");
    }

    @Test
    void addsAMissingParentObject() throws JsonProcessingException {
        assertPatch("{}", "{}", "{'spec':{'a':1}}", "[{'op':'add','path':'/spec','value':{'a':1}}]");
    }

    @Test
    void keepsUnknownFieldsOfListElements() throws JsonProcessingException {
        assertPatch(
                "{'list':[{'a':1,'newer':1},{'a':2}]}",
                "{'list':[{'a':1},{'a':2}]}",
                "{'list':[{'a':3},{'a':2}]}",
                "[{'op':'replace','path':'/list/0/a','value':3}]");
    }

    @Test
    void preservesUnknownFieldsWhenListElementsAreAddedOrRemoved() throws JsonProcessingException {
        assertPatch(
                "{'list':[{'a':1,'newer':1}]}",
                "{'list':[{'a':1}]}",
                "{'list':[{'a':1},{'a':2},{'a':3}]}",
                "[{'op':'add','path':'/list/1','value':{'a':2}},{'op':'add','path':'/list/2','value':{'a':3}}]");
        assertPatch(
                "{'list':[{'name':'x','newer':1},{'name':'y','newer':2}]}",
                "{'list':[{'name':'x'},{'name':'y'}]}",
                "{'list':[{'name':'first'},{'name':'x','a':1},{'name':'y'}]}",
                "[{'op':'add','path':'/list/0/a','value':1},{'op':'add','path':'/list/0','value':{'name':'first'}}]");
        assertPatch(
                "{'list':[{'a':1},{'a':2},{'a':3},{'a':4,'newer':4}]}",
                "{'list':[{'a':1},{'a':2},{'a':3},{'a':4}]}",
                "{'list':[{'a':1},{'a':4}]}",
                "[{'op':'remove','path':'/list/2'},{'op':'remove','path':'/list/1'}]");
    }

    @Test
    void escapesFieldNamesInJsonPointer() throws JsonProcessingException {
        assertPatch("{}", "{}", "{'example.com/a~b':1}", "[{'op':'add','path':'/example.com~1a~0b','value':1}]");
    }
}
