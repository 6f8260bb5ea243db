package io.davit.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Packs the output of {@link Store#checkpoint} into a single stream: an uncompressed zip archive with checksums. */
public final class Archive {

    private Archive() {}

    /**
     * Writes a checkpoint of the store to the stream.
     *
     * @param directory a temporary directory, which must not exist yet and is deleted afterwards
     */
    public static void write(Store store, Path directory, OutputStream out) throws IOException {
        try {
            store.checkpoint(directory);
            ZipOutputStream zip = new ZipOutputStream(out);
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Path file : listRecursively(directory)) {
                if (Files.isRegularFile(file)) {
                    zip.putNextEntry(
                            new ZipEntry(directory.relativize(file).toString().replace('\\', '/')));
                    Files.copy(file, zip);
                    zip.closeEntry();
                }
            }
            zip.finish();
        } finally {
            delete(directory);
        }
    }

    /** Extracts an archive into a directory. */
    public static void read(InputStream in, Path directory) throws IOException {
        Path root = directory.toAbsolutePath().normalize();
        ZipInputStream zip = new ZipInputStream(in);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            Path file = root.resolve(entry.getName()).normalize();
            if (!file.startsWith(root) || file.equals(root)) {
                throw new IOException("archive entry is outside the target directory: " + entry.getName());
            }
            Files.createDirectories(file.getParent());
            Files.copy(zip, file);
        }
    }

    /** Deletes a directory recursively, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            for (Path file : listRecursively(directory).reversed()) {
                Files.delete(file);
            }
        }
    }

    private static List<Path> listRecursively(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.naturalOrder()).toList();
        }
    }
}
