package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AppliedFieldsTest {

    private final ObjectMapper mapper = new ObjectMapper();

    private String extract(String object, String fields) throws JsonProcessingException {
        Map<String, Object> parsed = mapper.readValue(fields, new TypeReference<>() {});
        return new AppliedFields(mapper)
                .extract(mapper.readTree(object), parsed)
                .toString()
                .replace('"', '\'');
    }

    @Test
    void extractsOnlyAppliedFields() throws JsonProcessingException {
        assertThat(extract("""
                        {"spec": {"replicas": 2, "paused": false}, "status": {"replicas": 1}}""", """
                        {"f:spec": {"f:replicas": {}}}""")).isEqualTo("{'spec':{'replicas':2}}");
    }

    @Test
    void extractsKeyedListItemsByKey() throws JsonProcessingException {
        assertThat(extract("""
                        {"ports": [{"containerPort": 80, "protocol": "TCP", "name": "web"}, {"containerPort": 81, "protocol": "TCP"}]}""", """
                        {"f:ports": {".": {}, "k:{\\"containerPort\\":80,\\"protocol\\":\\"TCP\\"}": {".": {}, "f:containerPort": {}}}}""")).isEqualTo("{'ports':[{'containerPort':80}]}");
    }

    @Test
    void extractsSetItemsAndAtomicLists() throws JsonProcessingException {
        assertThat(extract("""
                        {"finalizers": ["a", "b"], "command": ["x", "y"]}""", """
                        {"f:finalizers": {"v:\\"b\\"": {}}, "f:command": {}}""")).isEqualTo("{'finalizers':['b'],'command':['x','y']}");
    }

    @Test
    void digestsDependOnValuesButNotOnFieldOrder() throws JsonProcessingException {
        long digest = Digest.compute(mapper.readTree("{\"a\": 1, \"b\": [\"x\", \"y\"]}"));

        assertThat(Digest.compute(mapper.readTree("{\"b\": [\"x\", \"y\"], \"a\": 1.0}")))
                .isEqualTo(digest);
        assertThat(Digest.compute(mapper.readTree("{\"a\": 1, \"b\": [\"y\", \"x\"]}")))
                .isNotEqualTo(digest);
        assertThat(Digest.compute(mapper.readTree("{\"a\": \"1\", \"b\": [\"x\", \"y\"]}")))
                .isNotEqualTo(digest);
        assertThat(Digest.compute(mapper.readTree("{\"a\": {\"b\": 1}}")))
                .isNotEqualTo(Digest.compute(mapper.readTree("{\"b\": {\"a\": 1}}")));
    }
}
