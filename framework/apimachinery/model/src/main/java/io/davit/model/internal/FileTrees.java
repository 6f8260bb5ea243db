package io.davit.model.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Deletes directory trees, also in the layers that cannot use Spring's {@code FileSystemUtils}. */
public final class FileTrees {

    private FileTrees() {}

    /** Deletes an existing file or directory with its contents. Symbolic links are not followed. */
    public static void delete(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
