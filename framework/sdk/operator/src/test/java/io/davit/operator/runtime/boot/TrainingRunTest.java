package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingRunTest {

    @Test
    void theClassListIsMostlyCurrent() {
        List<String> ours = TrainingRun.runtimeClasses().stream()
                .filter(name -> name.startsWith("io.davit."))
                .toList();

        assertThat(ours).contains("io.davit.operator.runtime.informer.Reflector");
        assertThat(ours)
                .filteredOn(name -> !TrainingRun.tryLoadClass(name, getClass().getClassLoader()))
                .as("missing classes; see \"Training runs\" in CONTRIBUTING.md")
                .hasSizeLessThan(ours.size() / 10);
    }
}
