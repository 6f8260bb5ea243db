package io.davit.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares output with golden files. {@code -Dgolden.write=true} regenerates them; review the diff. */
public final class GoldenFiles {

    private static final Path DIRECTORY = Path.of("src/test/resources/golden");

    private GoldenFiles() {}

    public static void assertMatches(String file, String actual) {
        Path expected = DIRECTORY.resolve(file);
        try {
            if (Boolean.getBoolean("golden.write")) {
                Files.createDirectories(expected.getParent());
                Files.writeString(expected, actual);
            }
            assertThat(actual).isEqualTo(Files.readString(expected));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
