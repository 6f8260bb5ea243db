package io.davit.repository.restic.format;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Streams restic's JSON with bounded memory, because a data mover is not trusted. */
final class JsonFiles {

    /** The first byte of an index or snapshot file that is compressed. */
    static final int COMPRESSED_FORMAT_BYTE = 2;

    private static final int MAX_WINDOW_LOG = 23;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(1 << 18).build())
            .build();

    private JsonFiles() {}

    static JsonParser createParser(InputStream json) {
        return FACTORY.createParser(ObjectReadContext.empty(), json);
    }

    static JsonParser open(ResticKey key, byte[] file) throws IOException {
        byte[] plain = key.decrypt(file);
        return createParser(
                plain.length > 0 && plain[0] == COMPRESSED_FORMAT_BYTE
                        ? decompress(plain, 1)
                        : new ByteArrayInputStream(plain));
    }

    static InputStream decompress(byte[] bytes, int from) throws IOException {
        return decompress(new ByteArrayInputStream(bytes, from, bytes.length - from));
    }

    static InputStream decompress(InputStream compressed) throws IOException {
        return new ZstdInputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE).setLongMax(MAX_WINDOW_LOG);
    }

    /** Advances to the value of the object's next property and returns its name; null at the object's end. */
    static @Nullable String nextProperty(JsonParser json) {
        String name = json.nextName();
        if (name != null) {
            json.nextToken();
        }
        return name;
    }

    /** Advances to the value of a later property of the current object, or of the root object. */
    static JsonParser seekToProperty(JsonParser json, String property) {
        if (!json.hasCurrentToken()) {
            json.nextToken();
        }
        for (String name; (name = nextProperty(json)) != null; json.skipChildren()) {
            if (name.equals(property)) {
                return json;
            }
        }
        throw new FormatException("it has no property " + property);
    }
}
