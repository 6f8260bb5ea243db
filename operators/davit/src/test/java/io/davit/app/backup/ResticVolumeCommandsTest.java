package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** The commands read two runs of a volume that restic 0.18.1 wrote, without that program. */
class ResticVolumeCommandsTest {

    private static final Path FIXTURE = Path.of("../backup-support/repository/src/test/resources/restic");

    @TempDir
    Path temp;

    private Path files;

    @BeforeEach
    void copyFixture() throws IOException {
        FileSystemUtils.copyRecursively(FIXTURE, temp);
        files = temp.resolve("files");
    }

    @Test
    void verifiesComparesAndExtractsRuns() throws IOException {
        assertThat(backup(0, "verify")).contains("nightly-2 passed verification");
        assertThat(backup(0, "diff")).contains("~ volumes/shop/uploads/data");
        backup(0, "restore", "nightly-1", "--volume=shop/uploads", "--to=" + files);

        assertThat(files.resolve("note")).hasContent("first");
        assertThat(files.resolve("sparse")).hasSize(4 << 20);
        assertThat(Files.readSymbolicLink(files.resolve("link"))).hasToString("note");
        assertThat(Files.isSameFile(files.resolve("hard-link"), files.resolve("photos/logo")))
                .isTrue();
    }

    @Test
    void listsAndExtractsSelectedPaths() {
        assertThat(backup(0, "files", "--path=/photos/logo"))
                .isEqualToNormalizingWhitespace("shop/uploads: 0640 1000:2000 20000 2026-01-02T03:04:05Z photos/logo");
        assertThat(backup(1, "files", "--path=photo")).contains("Failed photo: not found");
        assertThat(backup(0, "restore", "--volume=shop/uploads", "--path=photos/logo", "--to=" + files))
                .contains("Wrote 1 files");
        assertThat(files.resolve("photos/logo")).hasSize(20_000);
    }

    @Test
    void exportsAVolumeAsATarArchive() throws IOException {
        backup(0, "restore", "--to=" + files);

        byte[] archive = Files.readAllBytes(files.resolve("volumes/shop/uploads/data"));
        new ArchiveExtractor(temp.resolve("extracted"), List.of(), _ -> {})
                .extract(() -> new ByteArrayInputStream(archive));
        assertThat(temp.resolve("extracted/note")).hasContent("second");
    }

    @Test
    void aFlippedBitAffectsOnlyItsFile() throws IOException {
        try (Stream<Path> stored = Files.walk(temp.resolve("repository"))) {
            Path pack = stored.max(
                            Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            byte[] content = Files.readAllBytes(pack);
            content[content.length / 2] ^= 1;
            Files.write(pack, content);
        }

        assertThat(backup(1, "restore", "nightly-1", "--volume=shop/uploads", "--to=" + files))
                .contains("Failed hard-link: pack", "Failed photos/logo: pack", "Wrote 3 files");
        assertThat(files.resolve("photos")).isEmptyDirectory();
        assertThat(files.resolve("note")).hasContent("first");
        assertThat(backup(1, "verify", "nightly-2")).contains("failed verification", "is damaged");
    }

    private String backup(int exitCode, String subcommand, String... options) {
        List<String> arguments = new ArrayList<>(List.of(
                "backup",
                subcommand,
                "shop/nightly",
                "--location=" + temp.resolve("repository"),
                "--key-file=" + temp.resolve("backup.key")));
        arguments.addAll(List.of(options));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertThat(Davit.commandLine("backup").setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new)))
                .as("%s", output)
                .isEqualTo(exitCode);
        return output.toString();
    }
}
