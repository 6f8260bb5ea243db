package io.davit.storage.embedded;

import io.davit.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library without leaving a temporary file behind.
 *
 * <p>RocksDB extracts 17 MB to a new temporary file on every start, which a killed process never deletes. On Linux,
 * this class deletes the file right after loading it; the library stays mapped.
 */
public final class NativeLibrary {

    /** The system property for the directory to extract the library to, instead of {@code java.io.tmpdir}. */
    public static final String DIRECTORY_PROPERTY = "davit.rocksdb.tmpdir";

    private static final Logger LOG = System.getLogger(NativeLibrary.class.getName());
    private static final Path PROC_SELF_MAPS = Path.of("/proc/self/maps");

    private NativeLibrary() {}

    /**
     * Extracts this platform's library once, so that processes with this directory on {@code java.library.path} load it
     * directly.
     *
     * @throws StoreException if it cannot be written
     */
    public static void unpackInto(Path directory) {
        String packed = Environment.getJniLibraryFileName("rocksdb");
        try (InputStream library = RocksDB.class.getClassLoader().getResourceAsStream(packed)) {
            if (library == null) {
                throw new StoreException("RocksDB has no native library for this platform: " + packed + " is missing");
            }
            Files.createDirectories(directory);
            Files.copy(library, directory.resolve(packed), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new StoreException("cannot unpack RocksDB's library into " + directory + ": " + e, e);
        }
    }

    static void load() {
        String directory = System.getProperty(DIRECTORY_PROPERTY);
        try {
            if (directory != null) {
                extractAndLoad(Path.of(directory));
            }
            RocksDB.loadLibrary();
        } catch (IOException | UnsatisfiedLinkError e) {
            // Without a cause, because commands print only the root cause.
            throw new UnsatisfiedLinkError("cannot load RocksDB's native library; if its directory is mounted noexec,"
                    + " set -Djava.io.tmpdir to one that is not: " + e);
        }
        try {
            for (Path unpacked : findExtractedFiles()) {
                Files.deleteIfExists(unpacked);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot delete the extracted native library until this process exits", e);
        }
    }

    /** RocksDB uses a fixed file name in a given directory, so each process needs its own. */
    private static void extractAndLoad(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, "rocksdb");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        } finally {
            Files.deleteIfExists(directory.resolve(Environment.getJniLibraryFileName("rocksdb")));
            Files.delete(directory);
        }
    }

    private static List<Path> findExtractedFiles() throws IOException {
        if (Files.notExists(PROC_SELF_MAPS)) {
            return List.of();
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
        try (Stream<String> mappings = Files.lines(PROC_SELF_MAPS)) {
            return mappings.filter(line -> line.contains("/"))
                    .map(line -> Path.of(line.substring(line.indexOf('/'))))
                    .filter(file -> temporary.equals(file.getParent()))
                    .filter(file -> file.getFileName().toString().matches("librocksdbjni\\d+\\.so"))
                    .distinct()
                    .toList();
        }
    }
}
