package io.davit.generator.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebServerDetectorTest {

    @Test
    void detectsTheManagementServer(@TempDir Path classes) throws IOException {
        Path actuator = Files.createDirectories(classes.resolve("org/springframework/boot/actuate/endpoint/web"));
        Files.createFile(actuator.resolve("WebEndpointResponse.class"));
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            assertThat(WebServerDetector.isPresent(loader, List.of(classes))).isFalse();

            Files.writeString(classes.resolve("application.yaml"), "davit.managementServer.enabled: true");
            assertThat(WebServerDetector.isPresent(loader, List.of(classes))).isTrue();
        }
    }
}
