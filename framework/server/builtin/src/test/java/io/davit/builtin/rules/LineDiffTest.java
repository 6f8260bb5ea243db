package io.davit.builtin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class LineDiffTest {

    @Test
    void diffsALargeObjectQuickly() {
        String difference = Assertions.assertTimeoutPreemptively(
                Duration.ofMinutes(1),
                () -> GoStructFormat.diff("Container", containerWithManyEnvVars(0), containerWithManyEnvVars(1)));
        assertThat(difference).startsWith("@@ ");
    }

    /** Many variables, every third with another value. */
    private static ObjectNode containerWithManyEnvVars(int valueOffset) {
        ObjectNode container = Json.object().put("name", "c");
        ArrayNode env = container.putArray("env");
        for (int i = 0; i < 20_000; i++) {
            env.add(Json.object().put("name", "V" + i).put("value", String.valueOf(i % 3 == 0 ? i + valueOffset : i)));
        }
        return container;
    }
}
