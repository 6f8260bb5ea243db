package io.davit.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The packages and types in {@code .ci/public-api}. */
public final class PublicApi {

    private static final List<String> ENTRIES = read();

    private PublicApi() {}

    /** Returns whether the type with this binary name is public, which a nested type is with its top-level one. */
    public static boolean contains(String type) {
        String topLevel = type.replaceFirst("\\$.*", "");
        return ENTRIES.contains(topLevel) || ENTRIES.contains(topLevel.replaceFirst("\\.\\w+$", ""));
    }

    private static List<String> read() {
        try {
            return Files.readAllLines(Path.of("../.ci/public-api"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
