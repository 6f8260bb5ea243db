package io.davit.storage.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** File operations on a closed database. */
final class DatabaseFiles {

    private DatabaseFiles() {}

    /** Copies the files into a new directory, and syncs them to disk. */
    static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (Path file : list(from)) {
            Path copy = Files.copy(file, to.resolve(file.getFileName()));
            try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
    }

    /**
     * Copies the files into a new directory. SST files are immutable, so they are hard-linked and take no extra space.
     */
    static void copyWithHardLinks(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (Path file : list(from)) {
            Path copy = to.resolve(file.getFileName());
            if (file.toString().endsWith(".sst")) {
                Files.createLink(copy, file);
            } else {
                Files.copy(file, copy);
            }
        }
    }

    /** Returns the next unused directory of {@code name-1}, {@code name-2} and so on. */
    static Path createNumberedDirectory(Path directory, String name) throws IOException {
        int number = 1;
        while (Files.exists(directory.resolve(name + "-" + number))) {
            number++;
        }
        return Files.createDirectory(directory.resolve(name + "-" + number));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
