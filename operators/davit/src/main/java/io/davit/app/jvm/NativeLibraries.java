package io.davit.app.jvm;

import io.davit.storage.embedded.NativeLibrary;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Prepares a single-platform package: extracts RocksDB's native library for this platform, and removes the libraries
 * for all platforms (90 MB) from its jar.
 */
final class NativeLibraries {

    private NativeLibraries() {}

    /** Takes two arguments: the jar directory, and the output directory for the native library. */
    public static void main(String... arguments) throws IOException {
        NativeLibrary.unpackInto(Path.of(arguments[1]));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(arguments[0]), "rocksdbjni-*.jar")) {
            for (Path jar : jars) {
                try (FileSystem content = FileSystems.newFileSystem(jar);
                        DirectoryStream<Path> libraries =
                                Files.newDirectoryStream(content.getPath("/"), "librocksdbjni*")) {
                    for (Path library : libraries) {
                        Files.delete(library);
                    }
                }
            }
        }
    }
}
