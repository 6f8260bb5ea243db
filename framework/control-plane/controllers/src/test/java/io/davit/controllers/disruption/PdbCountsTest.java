package io.davit.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PdbCountsTest {

    @ParameterizedTest(name = "min {0}, max {1}, {2} pods of {3}, {4} healthy: {5} may go")
    @CsvSource({
        "2, , 2, 2, 2, 0",
        "2, , 3, 3, 3, 1",
        "50%, , 3, 3, 3, 1",
        ", 1, 3, 3, 3, 1",
        ", 1, 3, 3, 2, 0",
        ", 25%, 10, 10, 10, 3",
        "0, , 0, 0, 0, 0",
    })
    void computesAllowedDisruptions(String min, String max, int pods, int replicas, int healthy, int allowed) {
        PodDisruptionBudgetSpec spec = new PodDisruptionBudgetSpec();
        spec.setMinAvailable(parseIntOrPercent(min));
        spec.setMaxUnavailable(parseIntOrPercent(max));

        assertThat(PdbCounts.of(spec, pods, replicas).disruptionsAllowed(healthy))
                .isEqualTo(allowed);
    }

    private static @Nullable IntOrString parseIntOrPercent(@Nullable String text) {
        return text == null
                ? null
                : text.endsWith("%") ? new IntOrString(text) : new IntOrString(Integer.valueOf(text));
    }
}
