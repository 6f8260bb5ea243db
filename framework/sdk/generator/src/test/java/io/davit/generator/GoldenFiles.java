package io.davit.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that say what is expected. {@code -Dgolden.write=true} writes them anew; look at the difference before a commit. */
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
