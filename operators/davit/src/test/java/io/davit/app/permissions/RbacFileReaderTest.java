package io.davit.app.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RbacFileReaderTest {

    @Test
    void readsTheRulesOfTheReleaseNamespace(@TempDir Path chart) throws IOException {
        Path rules = Files.createDirectories(chart.resolve("files/rbac"));
        for (String file : List.of("cluster.yaml", "watched.yaml", "own.yaml")) {
            Files.writeString(rules.resolve(file), "- {apiGroups: [''], resources: [secrets], verbs: [get]}\n");
        }

        assertThat(RbacFileReader.readChart(chart, "operators", List.of("shop")))
                .extracting("namespace")
                .containsOnly("", "shop", "operators");
    }
}
