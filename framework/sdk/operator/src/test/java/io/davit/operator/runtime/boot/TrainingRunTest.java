package io.davit.operator.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrainingRunTest {

    @Test
    void preloadedClassListIsMostlyUpToDate() {
        List<String> davitClassNames = TrainingRun.runtimeClassNames().stream()
                .filter(name -> name.startsWith("io.davit."))
                .toList();

        assertThat(davitClassNames).contains("io.davit.operator.runtime.informer.Reflector");
        assertThat(davitClassNames)
                .filteredOn(name -> !TrainingRun.tryLoadClass(name, getClass().getClassLoader()))
                .as("missing classes; see \"Training runs\" in CONTRIBUTING.md")
                .hasSizeLessThan(davitClassNames.size() / 10);
    }
}
