package io.davit.app.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.repository.RepositoryFixture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands read released volume backups whose runs share data: tar archives, and since 24e07d52 restic repositories. */
@ParameterizedClass
@ValueSource(strings = {"01e15336", "24e07d52"})
class ReleasedVolumeBackupTest {

    private static final Path FIXTURES = Path.of("../backup-support/repository/src/test/resources/releases");

    @Parameter
    String release = "";

    @TempDir
    Path temp;

    @BeforeEach
    void copyFixture() {
        RepositoryFixture.extract(FIXTURES.resolve(release), temp);
    }

    @ParameterizedTest
    @CsvSource({"nightly-1, first, true", "nightly-2, second, false"})
    void verifiesAndRestoresEachRun(String run, String note, boolean hasRemovedFile) throws IOException {
        assertThat(runBackupCommand("verify", "shop/nightly", run)).contains(run + " passed verification");

        assertThat(runBackupCommand("files", "shop/nightly", run, "--path", "photos"))
                .contains("photos/logo")
                .doesNotContain("note");
        Path files = restore(run);

        assertThat(files.resolve("note")).hasContent(note);
        assertThat(Files.exists(files.resolve("removed"))).isEqualTo(hasRemovedFile);
        assertHasUnchangedFiles(files);
    }

    @Test
    void keepsSharedDataWhenRunIsDeleted() throws IOException {
        runBackupCommand("delete", "shop/nightly", "nightly-1", "--yes");

        assertThat(runBackupCommand("list")).doesNotContain("nightly-1");
        assertHasUnchangedFiles(restore("nightly-2"));
    }

    private static void assertHasUnchangedFiles(Path files) throws IOException {
        assertThat(files.resolve("photos/logo"))
                .hasDigest("SHA-256", "f04548b766dfe573e5bb4b4a8f0644cef68cb19ed5d7c1022b8ce5bf25b42527");
        assertThat(files.resolve("photos/raw"))
                .hasDigest("SHA-256", "fbf6a40d9c36bdd04f0201cd2eca6eccd52726c5d11fe2839cb78937b13e220e");
        assertThat(files.resolve("sparse"))
                .hasDigest("SHA-256", "bc6190327f408dfad2b19f3437c4fdb19037a69fc2e34ffd8be78fdd23b44eb2");
        assertThat(files.resolve("empty")).isEmptyFile();
        assertThat(Files.readSymbolicLink(files.resolve("link"))).hasToString("note");
        assertThat(Files.isSameFile(files.resolve("hard-link"), files.resolve("photos/logo")))
                .isTrue();
        assertThat(Files.getPosixFilePermissions(files.resolve("script")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
    }

    private Path restore(String run) {
        Path files = temp.resolve("files");
        runBackupCommand("restore", "shop/nightly", run, "--volume", "shop/uploads", "--to", files.toString());
        return files;
    }

    /** Runs a subcommand of {@code davit backup}, which must succeed, and returns its output. */
    private String runBackupCommand(String... subcommand) {
        List<String> arguments = new ArrayList<>(List.of(subcommand));
        arguments.addFirst("backup");
        arguments.add("--location=" + temp.resolve("repository"));
        arguments.add("--key-file=" + temp.resolve("backup.key"));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode =
                Davit.commandLine("backup").setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        assertThat(exitCode).as("%s", output).isZero();
        return output.toString();
    }
}
