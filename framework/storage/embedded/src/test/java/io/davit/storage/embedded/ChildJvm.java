package io.davit.storage.embedded;

import io.davit.model.file.PortableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/** Runs a test's main class in a child JVM, with minimal startup cost. */
final class ChildJvm {

    private ChildJvm() {}

    /** @param libraryDirectory the directory from which the native library is loaded, or to which it is unpacked */
    static Process start(Path libraryDirectory, Class<?> main, Object... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.library.path=" + libraryDirectory,
                "-Djava.io.tmpdir=" + libraryDirectory,
                "-cp",
                classPath(),
                main.getName()));
        for (Object argument : arguments) {
            command.add(argument.toString());
        }
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Unpacks the native library once: RocksDB's own loader leaves a copy behind for every process that is killed. */
    static Path unpackLibrary(Path into) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        try (var library = RocksDB.class.getClassLoader().getResourceAsStream(name)) {
            Files.copy(
                    Optional.ofNullable(library).orElseThrow(),
                    into.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        return into;
    }

    private static String classPath() {
        return String.join(
                File.pathSeparator,
                List.of(
                        locationOf(EmbeddedStore.class),
                        locationOf(ChildJvm.class),
                        locationOf(io.davit.storage.Store.class),
                        locationOf(PortableFiles.class),
                        locationOf(RocksDB.class)));
    }

    private static String locationOf(Class<?> type) {
        return Path.of(java.net.URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString()))
                .toString();
    }
}
