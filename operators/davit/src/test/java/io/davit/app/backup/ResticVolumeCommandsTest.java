package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.repository.RepositoryFixture;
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

/** The commands read two runs of a volume that restic 0.18.1 wrote, without that program. */
class ResticVolumeCommandsTest {

    private static final Path FIXTURE = Path.of("../backup-support/repository/src/test/resources/restic");

    @TempDir
    Path temp;

    private Path outputDirectory;

    @BeforeEach
    void copyFixture() {
        RepositoryFixture.extract(FIXTURE, temp);
        outputDirectory = temp.resolve("files");
    }

    @Test
    void verifiesComparesAndExtractsRuns() throws IOException {
        assertThat(runBackupCommand(0, "verify")).contains("nightly-2 passed verification");
        assertThat(runBackupCommand(0, "diff")).contains("~ volumes/shop/uploads/data");
        runBackupCommand(0, "restore", "nightly-1", "--volume=shop/uploads", "--to=" + outputDirectory);

        assertThat(outputDirectory.resolve("note")).hasContent("first");
        assertThat(outputDirectory.resolve("sparse")).hasSize(4 << 20);
        assertThat(Files.readSymbolicLink(outputDirectory.resolve("link"))).hasToString("note");
        assertThat(Files.isSameFile(outputDirectory.resolve("hard-link"), outputDirectory.resolve("photos/logo")))
                .isTrue();
    }

    @Test
    void listsAndExtractsSelectedPaths() {
        assertThat(runBackupCommand(0, "files", "--path=/photos/logo"))
                .isEqualToNormalizingWhitespace("shop/uploads: 0640 1000:2000 20000 2026-01-02T03:04:05Z photos/logo");
        assertThat(runBackupCommand(1, "files", "--path=photo")).contains("Failed photo: not found");
        assertThat(runBackupCommand(
                        0, "restore", "--volume=shop/uploads", "--path=photos/logo", "--to=" + outputDirectory))
                .contains("Wrote 1 files");
        assertThat(outputDirectory.resolve("photos/logo")).hasSize(20_000);
    }

    @Test
    void exportsAVolumeAsATarArchive() throws IOException {
        runBackupCommand(0, "restore", "--to=" + outputDirectory);

        byte[] archive = Files.readAllBytes(outputDirectory.resolve("volumes/shop/uploads/data"));
        new ArchiveExtractor(temp.resolve("extracted"), List.of(), _ -> {})
                .extract(() -> new ByteArrayInputStream(archive));
        assertThat(temp.resolve("extracted/note")).hasContent("second");
    }

    @Test
    void restoresRemainingFilesWhenOnePackIsCorrupt() throws IOException {
        try (Stream<Path> stored = Files.walk(temp.resolve("repository"))) {
            Path pack = stored.max(
                            Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            byte[] content = Files.readAllBytes(pack);
            content[content.length / 2] ^= 1;
            Files.write(pack, content);
        }

        assertThat(runBackupCommand(1, "restore", "nightly-1", "--volume=shop/uploads", "--to=" + outputDirectory))
                .contains("Failed hard-link: pack", "Failed photos/logo: pack", "Wrote 3 files");
        assertThat(outputDirectory.resolve("photos")).isEmptyDirectory();
        assertThat(outputDirectory.resolve("note")).hasContent("first");
        assertThat(runBackupCommand(1, "verify", "nightly-2")).contains("failed verification", "is damaged");
    }

    private String runBackupCommand(int exitCode, String subcommand, String... options) {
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
