package io.davit.generator.build;

import io.davit.model.internal.TextDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A directory of text files. */
record TextFileDirectory(Path path) {

    private static final Set<String> IGNORED_FILE_NAMES = Set.of(".DS_Store", "Thumbs.db", "desktop.ini");

    /** Returns all files by slash-separated path, or none if the directory does not exist. */
    Map<String, String> read() {
        return read(name -> true);
    }

    /** Returns the files whose path is selected. */
    Map<String, String> read(Predicate<String> pathFilter) {
        Map<String, String> contentByPath = new TreeMap<>();
        if (!Files.isDirectory(path)) {
            return contentByPath;
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = path.relativize(file).toString().replace('\\', '/');
                if (pathFilter.test(name)
                        && !IGNORED_FILE_NAMES.contains(file.getFileName().toString())) {
                    contentByPath.put(name, readText(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
        return contentByPath;
    }

    /** Reads a file as LF-terminated lines without a byte order mark, however Git or an editor saved it. */
    static String readText(Path file) {
        try {
            return TextDecoder.decode(Files.readAllBytes(file)).replace("\r\n", "\n");
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is not valid UTF-8 text", e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * Updates the files. Unchanged files are not rewritten, so that later build steps see no change.
     *
     * @param isGenerated selects, by path and content, the files to delete if they are not among the new ones
     */
    void write(Map<String, String> contentByPath, BiPredicate<String, String> isGenerated) {
        Map<String, String> existing = read();
        try {
            for (Map.Entry<String, String> text : contentByPath.entrySet()) {
                if (!text.getValue().equals(existing.remove(text.getKey()))) {
                    Path file = path.resolve(text.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, text.getValue());
                }
            }
            for (Map.Entry<String, String> obsolete : existing.entrySet()) {
                if (isGenerated.test(obsolete.getKey(), obsolete.getValue())) {
                    Files.delete(path.resolve(obsolete.getKey()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + path, e);
        }
    }

    /** Writes one file, whatever else the directory contains. */
    void writeFile(String name, String text) {
        try {
            Files.writeString(Files.createDirectories(path).resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + path, e);
        }
    }
}
