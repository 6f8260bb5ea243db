package io.davit.locations.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the data mover's command lines with the machine's GNU tar and BusyBox, as root. */
@Tag("e2e")
class TarTest {

    private static final String LIST_FILES_SCRIPT =
            "find . -printf '%p %y %m %U %G %n %l %T@\\n' | sort; find . -type f -exec cksum {} + | sort";

    @TempDir
    Path temp;

    @BeforeEach
    void createFiles() throws Exception {
        runScript("""
                mkdir from to; cd from; mkdir private
                echo text > private/file; ln private/file hard; ln -s /etc/absent symbolic; mkfifo fifo; truncate -s 8M sparse
                chown 1234:5678 hard private; chmod 6750 hard; chmod 500 private""");
    }

    @Test
    void preservesFileMetadataLinksAndSparseFiles() throws Exception {
        runScript("chown 1000680000:1000680000 from/sparse");
        Files.setAttribute(temp.resolve("from/sparse"), "user:color", "blue".getBytes(StandardCharsets.UTF_8));

        runScript(commandLine(Tar.GNU.createCommand("from")) + " > archive; "
                + commandLine(Tar.GNU.extractCommand("to")) + " < archive");

        assertThat(runScript("cd to; " + LIST_FILES_SCRIPT))
                .isEqualTo(runScript("cd from; " + LIST_FILES_SCRIPT))
                .contains("1000680000 1000680000");
        assertThat((byte[]) Files.getAttribute(temp.resolve("to/sparse"), "user:color"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("blue");
        assertThat(runScript("stat -c %b to/sparse")).asInt().isLessThan(100);
    }

    @Test
    void extractsTheArchivesOfBusyBox() throws Exception {
        runScript("find from -exec touch -h -d 2026-01-01 {} +");

        runScript("busybox " + commandLine(Tar.BUSYBOX.createCommand("from")) + " > archive; "
                + commandLine(Tar.GNU.extractCommand("to")) + " < archive");

        assertThat(runScript("cd to; " + LIST_FILES_SCRIPT)).isEqualTo(runScript("cd from; " + LIST_FILES_SCRIPT));
    }

    /** Unread input would fail the restore. */
    @Test
    void readsArchivesOfAnySizeToTheirEnd() throws Exception {
        String unread = runScript("mkdir one; for size in $(seq 0 2048 131072); do head -c $size /dev/zero > one/file; "
                + commandLine(Tar.GNU.createCommand("one")) + " | { " + commandLine(Tar.GNU.extractCommand("to"))
                + "; wc -c; }; done");

        assertThat(unread.lines()).hasSize(65).containsOnly("0");
    }

    @Test
    void detectsGnuAndBusyBoxTar() throws Exception {
        assertThat(Tar.fromVersionOutput(runScript("tar --version"))).isEqualTo(Tar.GNU);
        assertThat(Tar.fromVersionOutput(runScript("busybox tar --version; true")))
                .isEqualTo(Tar.BUSYBOX);
    }

    private static String commandLine(List<String> command) {
        return command.stream().collect(Collectors.joining("' '", "'", "'"));
    }

    private String runScript(String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
