package io.davit.cri.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.volumes.NodeDirectory;
import io.davit.operator.cache.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodLogsTest {

    private static final PodIdentity POD = new PodIdentity(new Key("shop", "web"), "1");

    @Test
    void findsTheLogOfAContainerThatAnEarlierReleaseStarted(@TempDir Path root) throws IOException {
        NodeDirectory directory = new NodeDirectory(root);
        Path log = Files.createDirectories(directory.podDirectory(POD).resolve("logs/app"))
                .resolve("0.log");
        Files.writeString(log, "started");

        assertThat(PodLogs.locate(directory, POD, "app", 0)).isEqualTo(log);
        assertThat(PodLogs.locate(directory, POD, "app", 1))
                .as("after a restart")
                .isEqualTo(Path.of("/var/log/pods/shop_web_1/app/1.log"));

        Files.move(log, new CriLogFile(log).rotatedPath());
        assertThat(PodLogs.locate(directory, POD, "app", 0))
                .as("during a rotation")
                .isEqualTo(log);
    }
}
