package io.davit.storage.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The position of RocksDB's manifest: the number of the current manifest file, and its size. Both only increase.
 * RocksDB would mistake a truncated manifest for an older state of the database, and delete newer SST files as
 * obsolete.
 */
record ManifestPosition(long number, long size) {

    static final ManifestPosition NONE = new ManifestPosition(0, 0);

    private static final String MANIFEST_FILE_PREFIX = "MANIFEST-";

    static ManifestPosition of(String manifest, long size) {
        return new ManifestPosition(
                Long.parseLong(
                        manifest.substring(manifest.indexOf(MANIFEST_FILE_PREFIX) + MANIFEST_FILE_PREFIX.length())),
                size);
    }

    /** Reads the position from a database directory; {@link #NONE} if it has no manifest. */
    static ManifestPosition read(Path database) throws IOException {
        try {
            String manifest = Files.readString(database.resolve("CURRENT")).strip();
            return manifest.matches(MANIFEST_FILE_PREFIX + "\\d{1,18}")
                    ? of(manifest, Files.size(database.resolve(manifest)))
                    : NONE;
        } catch (NoSuchFileException e) {
            return NONE;
        }
    }

    /** Returns the manifest file, or else the file that should name it. */
    static Path findManifestFile(Path database) throws IOException {
        Path current = database.resolve("CURRENT");
        String manifest = Files.exists(current) ? Files.readString(current).strip() : "";
        return manifest.matches(MANIFEST_FILE_PREFIX + "\\d{1,18}") ? database.resolve(manifest) : current;
    }

    boolean isBehind(ManifestPosition other) {
        return number < other.number || (number == other.number && size < other.size);
    }
}
