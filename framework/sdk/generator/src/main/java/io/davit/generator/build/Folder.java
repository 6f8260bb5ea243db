package io.davit.generator.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** A folder of texts. */
record Folder(Path path) {

    /** All files by their paths, with slashes; none if there is no such folder. */
    Map<String, String> read() {
        Map<String, String> texts = new TreeMap<>();
        if (!Files.isDirectory(path)) {
            return texts;
        }
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(path.relativize(file).toString().replace('\\', '/'), text(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
        return texts;
    }

    private static String text(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " is no text in UTF-8", e);
        }
    }

    /**
     * Brings the files up to date. One that has not changed is not touched, so that later steps of a build see no change.
     *
     * @param ours which files go if they are not among the new ones, by path and text
     */
    void write(Map<String, String> texts, BiPredicate<String, String> ours) {
        Map<String, String> present = read();
        try {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                if (!text.getValue().equals(present.remove(text.getKey()))) {
                    Path file = path.resolve(text.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, text.getValue());
                }
            }
            for (Map.Entry<String, String> left : present.entrySet()) {
                if (ours.test(left.getKey(), left.getValue())) {
                    Files.delete(path.resolve(left.getKey()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + path, e);
        }
    }
}
