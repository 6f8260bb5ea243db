package io.davit.apiserver.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads text files as editors and spreadsheets save them: in UTF-8, or in UTF-16 with a byte-order mark. */
public final class TextFiles {

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private TextFiles() {}

    /**
     * Reads the whole file.
     *
     * @param name the file's description in error messages, such as {@code the token file}
     * @throws UnusableFileException if it is missing or has another encoding
     */
    public static String read(String name, Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            String text = detectCharset(bytes)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        } catch (NoSuchFileException e) {
            throw new UnusableFileException(name + " " + file + " does not exist", e);
        } catch (CharacterCodingException e) {
            throw new UnusableFileException(
                    name + " " + file + " is not in UTF-8: save it again with this encoding", e);
        } catch (IOException e) {
            throw new UnusableFileException("cannot read " + name + " " + file + ": " + e.getMessage(), e);
        }
    }

    private static Charset detectCharset(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        return first == 0xFEFF || first == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
