package io.davit.model.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Decodes text as editors and shells save it: in UTF-8, or in the encoding that its byte order mark names. */
public final class TextDecoder {

    private TextDecoder() {}

    /** Reads a whole file. If it has another encoding, the exception names the file and the remedy. */
    public static String read(Path file) throws IOException {
        try {
            return decode(Files.readAllBytes(file));
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not in UTF-8: save it again with this encoding", e);
        }
    }

    /**
     * Returns the text without its byte order mark.
     *
     * @throws IOException a {@link CharacterCodingException}, if the bytes have another encoding
     */
    public static String decode(byte[] bytes) throws IOException {
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            StringWriter text = new StringWriter(bytes.length);
            reader.transferTo(text);
            return text.toString();
        }
    }
}
