package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.generator.chart.Chart;
import io.davit.generator.chart.StandaloneMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandaloneChartTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            properties | davit.server.postgresql.enabled=true               | POSTGRESQL
            properties | davit.server.postgresql.enabled=${SHARED:false}    | EMBEDDED
            properties | davit.server.etcd.servers[0]=https://etcd:2379     | ETCD
            yaml       | davit.server.etcd.servers: ["https://etcd:2379"]   | ETCD
            yaml       | davit.server.etcd.servers: []                      | EMBEDDED
            """)
    void theDefaultStoreIsTheConfiguredOne(
            String extension, String text, StandaloneMode.Store store, @TempDir Path resources) throws IOException {
        Files.writeString(resources.resolve("application." + extension), text);

        assertThat(StandaloneChart.configuredStore(new ApplicationProperties(List.of(resources))))
                .isEqualTo(store);
    }

    @ParameterizedTest
    @CsvSource({"true, 512Mi, 1Gi", "false, 256Mi, 512Mi"})
    void theModeNeedsMoreMemory(String standaloneChart, String request, String limit) {
        GeneratorSettings settings = GeneratorSettings.of(
                Map.of("standaloneChart", standaloneChart), getClass().getClassLoader());

        assertThat(Chart.generate(settings.application(), List.of(), List.of()).get("values.yaml"))
                .contains("    memory: " + request + "\n  limits:\n    memory: " + limit + "\n");
    }

    @Test
    void theModeNeedsTheStarter() {
        assertThatThrownBy(() -> Generation.run(Map.of("standaloneChart", "true"), warning -> {}))
                .hasMessageContaining("davit-standalone-spring-boot-starter");
    }
}
