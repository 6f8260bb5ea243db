package io.davit.kinds.type;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** The descriptions of OpenAPI definitions and their fields, loaded from {@code descriptions.bin}. */
public final class Descriptions {

    private static final Description NONE = new Description("", Map.of());

    private final byte[] bytes;
    private final int bodyStart;
    private final Map<String, Integer> offsets = new HashMap<>();

    /**
     * The descriptions of a definition and its fields.
     *
     * @param text the definition's description; empty if there is none
     * @param fields the field descriptions by JSON name
     */
    public record Description(String text, Map<String, String> fields) {

        public String field(String name) {
            return fields.getOrDefault(name, "");
        }
    }

    private Descriptions(byte[] bytes) throws IOException {
        this.bytes = bytes;
        DataInputStream in = at(0);
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            offsets.put(in.readUTF(), in.readInt());
        }
        bodyStart = bytes.length - in.available();
    }

    /** Returns the shared instance, which is loaded on first use. */
    public static Descriptions get() {
        return Holder.TEXTS;
    }

    public Description of(String definition) {
        Integer offset = offsets.get(definition);
        if (offset == null) {
            return NONE;
        }
        try {
            DataInputStream in = at(bodyStart + offset);
            String own = text(in);
            int count = in.readUnsignedShort();
            Map<String, String> fields = HashMap.newHashMap(count);
            for (int i = 0; i < count; i++) {
                fields.put(in.readUTF(), text(in));
            }
            return new Description(own, fields);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
    }

    private DataInputStream at(int position) {
        return new DataInputStream(new ByteArrayInputStream(bytes, position, bytes.length - position));
    }

    private static Descriptions open() {
        try (InputStream in = Descriptions.class.getResourceAsStream("descriptions.bin")) {
            if (in == null) {
                throw new IllegalStateException("descriptions.bin is missing: the build writes it");
            }
            return new Descriptions(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Holder {
        private static final Descriptions TEXTS = open();
    }
}
