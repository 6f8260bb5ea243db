package io.davit.storage.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small tmpfs file system. Mounting it requires root. */
final class TmpfsDisk implements AutoCloseable {

    private final Path path;

    private TmpfsDisk(Path path) {
        this.path = path;
    }

    static TmpfsDisk mount(Path path, int mebibytes) throws IOException {
        Files.createDirectories(path);
        assertThat(run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", path.toString()))
                .as("mounting a tmpfs, which needs root")
                .isTrue();
        return new TmpfsDisk(path);
    }

    Path path() {
        return path;
    }

    void remount(String options) throws IOException {
        assertThat(run("mount", "-o", "remount," + options, path.toString()))
                .as("remounting")
                .isTrue();
    }

    @Override
    public void close() throws IOException {
        run("umount", "-l", path.toString());
    }

    private static boolean run(String... command) throws IOException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
