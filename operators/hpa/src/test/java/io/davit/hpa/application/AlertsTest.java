package io.davit.hpa.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class AlertsTest {

    @Test
    void alertRulesPassPromtoolTests(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("rules.yaml"),
                "groups:\n" + Files.readString(Path.of("src/main/chart/files/alerts/hpa.yaml")));
        Path test = Files.copy(Path.of("src/test/resources/alerts-test.yaml"), directory.resolve("test.yaml"));

        Process promtool = new ProcessBuilder("promtool", "test", "rules", test.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
