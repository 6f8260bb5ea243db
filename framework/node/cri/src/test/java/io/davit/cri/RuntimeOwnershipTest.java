package io.davit.cri;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.CriClient.PodIdentity;
import io.davit.cri.api.CriClient.SandboxSummary;
import io.davit.operator.cache.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeOwnershipTest {

    private static final PodIdentity POD_OWNER = new PodIdentity(new Key("shop", "db"), "uid");

    @TempDir
    Path firstNodeDirectory;

    @TempDir
    Path secondNodeDirectory;

    @Test
    void detectsForeignSandboxesByNodeIdLabel() throws IOException {
        List<SandboxSummary> sandboxes = List.of(
                new SandboxSummary("s", POD_OWNER, 0, true, RuntimeOwnership.sandboxLabels(firstNodeDirectory)));
        assertThat(RuntimeOwnership.hasForeignSandboxes(firstNodeDirectory, sandboxes))
                .isFalse();
        assertThat(RuntimeOwnership.hasForeignSandboxes(secondNodeDirectory, sandboxes))
                .isTrue();
        assertThat(RuntimeOwnership.findOtherDataDirectory(secondNodeDirectory, sandboxes))
                .contains(firstNodeDirectory.getParent());

        Files.delete(firstNodeDirectory.resolve("id"));
        assertThat(RuntimeOwnership.hasForeignSandboxes(firstNodeDirectory, sandboxes))
                .isTrue();
        assertThat(RuntimeOwnership.findOtherDataDirectory(secondNodeDirectory, sandboxes))
                .isEmpty();
    }

    @Test
    void recognizesUnlabeledLegacySandboxByPodDirectory() throws IOException {
        List<SandboxSummary> sandboxes = List.of(new SandboxSummary("s", POD_OWNER, 0, true, POD_OWNER.labels()));
        Files.createDirectories(firstNodeDirectory.resolve("pods/shop_db_uid"));
        assertThat(RuntimeOwnership.hasForeignSandboxes(firstNodeDirectory, sandboxes))
                .isFalse();
        assertThat(RuntimeOwnership.hasForeignSandboxes(secondNodeDirectory, sandboxes))
                .isTrue();
        assertThat(RuntimeOwnership.hasForeignSandboxes(secondNodeDirectory, List.of()))
                .isFalse();
    }
}
