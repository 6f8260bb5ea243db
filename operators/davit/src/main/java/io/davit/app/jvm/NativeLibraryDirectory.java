package io.davit.app.jvm;

import io.davit.storage.embedded.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Extracts native libraries to the user's cache directory if the temporary directory is mounted {@code noexec}. */
public final class NativeLibraryDirectory {

    private static final List<String> DIRECTORY_PROPERTIES =
            List.of(NativeLibrary.DIRECTORY_PROPERTY, "ZstdTempFolder", "io.netty.native.workdir");
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private NativeLibraryDirectory() {}

    /** Must be called before RocksDB, Zstandard or Netty is loaded. */
    public static void configure() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return;
        }
        try {
            if (!allowsExecution(Path.of(System.getProperty("java.io.tmpdir")))) {
                Path directory = Files.createDirectories(cacheHome().resolve("davit/native"), OWNER_ONLY);
                DIRECTORY_PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, directory.toString()));
            }
        } catch (IOException e) {
            // Most commands need no native library. The others report the error when they load it.
        }
    }

    private static Path cacheHome() {
        Path configured = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
        return configured.isAbsolute() ? configured : Path.of(System.getProperty("user.home"), ".cache");
    }

    private static boolean allowsExecution(Path directory) throws IOException {
        // Files.createTempFile would initialize SecureRandom for every command.
        Path probe = Files.createFile(directory.resolve("davit-" + System.nanoTime()), OWNER_ONLY);
        try {
            return Files.isExecutable(probe);
        } finally {
            Files.delete(probe);
        }
    }
}
