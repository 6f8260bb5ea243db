package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveExtractorTest {

    private final List<String> skippedEntries = new ArrayList<>();

    @TempDir
    Path temp;

    /** Each line is {@code dir/}, {@code file = content}, {@code symlink -> target} or {@code hardlink => file}. */
    static byte[] createTar(String lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String line : lines.lines().toList()) {
                String[] words = line.split(" ", -1);
                byte type = switch (words.length == 1 ? "" : words[1]) {
                    case "=" -> TarConstants.LF_NORMAL;
                    case "->" -> TarConstants.LF_SYMLINK;
                    case "=>" -> TarConstants.LF_LINK;
                    default -> line.endsWith("/") ? TarConstants.LF_DIR : TarConstants.LF_FIFO;
                };
                TarArchiveEntry entry = new TarArchiveEntry(words[0], type, true);
                byte[] content = type == TarConstants.LF_NORMAL ? words[2].getBytes(UTF_8) : new byte[0];
                entry.setSize(content.length);
                entry.setMode(04540);
                entry.setModTime(FileTime.fromMillis(1_000_000));
                if (entry.isLink() || entry.isSymbolicLink()) {
                    entry.setLinkName(words[2]);
                }
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private ArchiveExtractor.Result extract(byte[] archive, String... paths) throws IOException {
        return new ArchiveExtractor(temp.resolve("out"), List.of(paths), skippedEntries::add)
                .extract(() -> new ByteArrayInputStream(archive));
    }

    private List<String> listFiles() throws IOException {
        try (Stream<Path> all = Files.walk(temp)) {
            return all.filter(path -> Files.isSymbolicLink(path) || !Files.isDirectory(path))
                    .map(path -> temp.relativize(path).toString())
                    .toList();
        }
    }

    @Test
    void skipsNamesAndLinksThatWindowsWouldMisinterpret() throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
            temp = Files.createDirectory(windows.getPath("C:\\My Files"));

            extract(createTar("""
                    docs/console.txt = kept
                    docs/CONSOLE.TXT = collides
                    ..\\outside = traversal
                    C:\\outside = absolute
                    docs/console.txt:stream = hidden
                    docs/nul.txt = device
                    docs/dot. = shortened
                    link -> docs
                    """));

            assertThat(listFiles()).containsExactly("out\\docs\\console.txt");
            assertThat(temp.resolve("out/docs/console.txt")).hasContent("kept");
            assertThat(skippedEntries).hasSize(7);
        }
    }

    @Test
    void extractsTheSelectedFilesAndDirectories() throws IOException {
        ArchiveExtractor.Result result = extract(createTar("""
                ./
                ./first = shared
                ./docs/
                ./docs/a = one
                ./docs/b => ./docs/a
                ./docs/c => ./first
                ./docs/d => ./first
                ./docs/up -> ../notes
                ./docs2/a = other
                ./notes = two
                """), "/docs/", "notes", "absent");

        assertThat(result).isEqualTo(new ArchiveExtractor.Result(6, 0, List.of("absent")));
        assertThat(listFiles())
                .containsExactlyInAnyOrder(
                        "out/docs/a", "out/docs/b", "out/docs/c", "out/docs/d", "out/docs/up", "out/notes");
        assertThat(temp.resolve("out/docs/b")).hasContent("one");
        assertThat(temp.resolve("out/docs/d")).hasContent("shared");
        assertThat(temp.resolve("out/docs/up")).hasContent("two");
        assertThat((int) Files.getAttribute(temp.resolve("out/notes"), "unix:mode") & 07777)
                .isEqualTo(0540);
        assertThat(Files.getLastModifiedTime(temp.resolve("out/notes")).toMillis())
                .isEqualTo(1_000_000);
    }

    @Test
    void skipsEveryPathAndLinkThatCouldLeaveTheTarget() throws IOException {
        Files.writeString(temp.resolve("outside"), "mine");

        ArchiveExtractor.Result result = extract(createTar("""
                ../outside = changed
                a/../../new = changed
                absolute -> %s
                parent -> ..
                dir/deep -> ../../outside
                dir/link -> ..
                chained -> dir/link/../outside
                dir/link/through = changed
                dir/link = changed
                hard => ../outside
                moved => dir/link
                pipe
                /anchored = fine
                """.formatted(temp)));

        assertThat(listFiles()).containsExactlyInAnyOrder("outside", "out/dir/link", "out/anchored");
        assertThat(temp.resolve("outside")).hasContent("mine");
        assertThat(result.skippedCount()).isEqualTo(11);
        assertThat(skippedEntries).hasSize(11);
    }

    @Test
    void deletesPartialFileOfTruncatedArchive() throws IOException {
        byte[] truncated = Arrays.copyOf(createTar("big = " + "x".repeat(5_000)), 3_000);

        assertThatThrownBy(() -> extract(truncated)).hasMessageContaining("cannot extract big");
        assertThat(listFiles()).isEmpty();
    }

    @Test
    void neverWritesIntoAnExistingDirectory() throws IOException {
        Files.createDirectory(temp.resolve("out"));

        assertThatThrownBy(() -> extract(createTar("a = b"))).hasMessageContaining("already exists");
    }

    @Test
    @Tag("e2e")
    void readsTheSparseFilesAndLongNamesOfGnuTar() throws IOException, InterruptedException {
        String name = "n".repeat(200);
        byte[] archive =
                createGnuTar("truncate -s 3M holes; echo middle >> holes; truncate -s 9M holes; echo long > " + name);

        assertThat(extract(archive, "holes", name).writtenCount()).isEqualTo(2);
        assertThat(Files.mismatch(temp.resolve("in/holes"), temp.resolve("out/holes")))
                .isEqualTo(-1);
        assertThat(temp.resolve("out").resolve(name)).hasContent("long");
    }

    @Test
    @Tag("e2e")
    void explainsHowToExtractASparseFileThatIsTooLarge() throws IOException, InterruptedException {
        byte[] archive = createGnuTar("truncate -s 2G holes");

        assertThatThrownBy(() -> extract(archive)).hasMessageContainingAll("2 GiB or more", "--object volumes/");
    }

    /** Archives the files that a script creates in the directory {@code in}. */
    private byte[] createGnuTar(String script) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder(
                        "sh", "-ec", script + "; tar --format=posix --sparse --xattrs --numeric-owner -cf - .")
                .directory(Files.createDirectory(temp.resolve("in")).toFile())
                .start();
        byte[] archive = tar.getInputStream().readAllBytes();
        assertThat(tar.waitFor()).isZero();
        return archive;
    }
}
