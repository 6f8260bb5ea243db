package io.davit.apiserver.files;

import io.davit.model.internal.TextDecoder;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads text files as editors and spreadsheets save them: in UTF-8, or in UTF-16 with a byte-order mark. */
public final class TextFiles {

    private TextFiles() {}

    /**
     * Reads the whole file.
     *
     * @param name the file's description in error messages, such as {@code the token file}
     * @throws UnusableFileException if it is missing or has another encoding
     */
    public static String read(String name, Path file) {
        try {
            return TextDecoder.decode(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new UnusableFileException(name + " " + file + " does not exist", e);
        } catch (CharacterCodingException e) {
            throw new UnusableFileException(
                    name + " " + file + " is not in UTF-8: save it again with this encoding", e);
        } catch (IOException e) {
            throw new UnusableFileException("cannot read " + name + " " + file + ": " + e.getMessage(), e);
        }
    }
}
