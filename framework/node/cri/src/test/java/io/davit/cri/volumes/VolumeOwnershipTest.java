package io.davit.cri.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeOwnershipTest {

    @TempDir
    Path folder;

    private Path volume;
    private VolumeOwnership ownership;

    @BeforeEach
    void createVolume() throws IOException {
        volume = Files.setAttribute(Files.createDirectory(folder.resolve("volume")), "unix:mode", 0700);
        ownership = new VolumeOwnership((int) Files.getAttribute(volume, "unix:gid"));
    }

    private static Path createPrivateFile(Path file) throws IOException {
        return Files.setAttribute(Files.createFile(file), "unix:mode", 0600);
    }

    private static String mode(Path file) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(file, "unix:mode") & 07777);
    }

    @Test
    void onlyOnRootMismatchSkipsFilesBelowAMatchingRoot() throws IOException {
        ownership.apply(volume, "OnRootMismatch");
        assertThat(mode(volume)).isEqualTo("2770");
        Path restored = createPrivateFile(volume.resolve("restored"));

        ownership.apply(volume, "OnRootMismatch");
        assertThat(mode(restored)).isEqualTo("600");
        ownership.apply(volume, null);
        assertThat(mode(restored)).isEqualTo("660");
    }

    @Test
    void followsNoLinkInTheVolumeAndOpensNoFifo() throws Exception {
        Path outside = createPrivateFile(folder.resolve("outside"));
        Files.createSymbolicLink(volume.resolve("link"), outside);
        Path fifo = volume.resolve("fifo");
        assertThat(new ProcessBuilder("mkfifo", "-m", "600", fifo.toString())
                        .start()
                        .waitFor())
                .isZero();

        ownership.apply(Files.createSymbolicLink(folder.resolve("path-of-pv"), volume), "Always");

        assertThat(mode(outside)).isEqualTo("600");
        assertThat(mode(fifo)).isEqualTo("660");
    }
}
