package io.davit.operator.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

class FieldDiffTest {

    @Test
    void omitsAValueThatTheServerOnlySpellsDifferently() {
        assertThat(FieldDiff.findChangedPaths(requests("0.5", "2Gi"), requests("500m", "1Gi"), requests("500m", "2Gi")))
                .containsExactly("memory");
    }

    private static JsonNode requests(String cpu, String memory) {
        return JsonNodeFactory.instance.objectNode().put("cpu", cpu).put("memory", memory);
    }
}
