package io.davit.cri;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.cri.api.CriClient.Owner;
import io.davit.cri.api.CriClient.SandboxItem;
import io.davit.operator.cache.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeOwnershipTest {

    private static final Owner POD = new Owner(new Key("shop", "db"), "uid");

    @TempDir
    Path first;

    @TempDir
    Path second;

    @Test
    void aSandboxBelongsToTheDirectoryWithItsId() throws IOException {
        List<SandboxItem> sandboxes = List.of(new SandboxItem("s", POD, 0, true, RuntimeOwnership.labels(first)));
        assertThat(RuntimeOwnership.hasForeignSandboxes(first, sandboxes)).isFalse();
        assertThat(RuntimeOwnership.hasForeignSandboxes(second, sandboxes)).isTrue();
        assertThat(RuntimeOwnership.otherOwner(second, sandboxes)).contains(first.getParent());

        Files.delete(first.resolve("id"));
        assertThat(RuntimeOwnership.hasForeignSandboxes(first, sandboxes)).isTrue();
        assertThat(RuntimeOwnership.otherOwner(second, sandboxes)).isEmpty();
    }

    @Test
    void aSandboxOfAnEarlierReleaseBelongsToTheDirectoryWithItsFiles() throws IOException {
        List<SandboxItem> sandboxes = List.of(new SandboxItem("s", POD, 0, true, POD.labels()));
        Files.createDirectories(first.resolve("pods/shop_db_uid"));
        assertThat(RuntimeOwnership.hasForeignSandboxes(first, sandboxes)).isFalse();
        assertThat(RuntimeOwnership.hasForeignSandboxes(second, sandboxes)).isTrue();
        assertThat(RuntimeOwnership.hasForeignSandboxes(second, List.of())).isFalse();
    }
}
