package io.davit.kinds.protobuf;

import io.davit.kinds.type.StructType;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/**
 * Kubernetes' protobuf envelope: the prefix {@code k8s\0}, followed by a message with the object's kind and bytes.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding">Protobuf encoding</a>
 */
record Envelope(String apiVersion, String kindName, byte[] raw) {

    private static final byte[] MAGIC_PREFIX = {'k', '8', 's', 0};

    /** The number of bytes that {@link #writeTrailer} writes. */
    private static final int TRAILER_BYTES = 4;

    static boolean hasPrefix(byte[] bytes) {
        return bytes.length >= MAGIC_PREFIX.length
                && bytes[0] == MAGIC_PREFIX[0]
                && bytes[1] == MAGIC_PREFIX[1]
                && bytes[2] == MAGIC_PREFIX[2]
                && bytes[3] == MAGIC_PREFIX[3];
    }

    static Envelope read(byte[] bytes) throws MalformedProtobufException {
        WireReader in = new WireReader(bytes, MAGIC_PREFIX.length, bytes.length);
        String apiVersion = "";
        String kind = "";
        byte[] raw = new byte[0];
        while (!in.isAtEnd()) {
            int number = in.readTag();
            if (in.wireType() != WireReader.WIRE_TYPE_BYTES) {
                in.skipField();
                continue;
            }
            switch (number) {
                case 1 -> {
                    WireReader type = in.readNested();
                    while (!type.isAtEnd()) {
                        int part = type.readTag();
                        if (type.wireType() == WireReader.WIRE_TYPE_BYTES && part == 1) {
                            apiVersion = type.readString();
                        } else if (type.wireType() == WireReader.WIRE_TYPE_BYTES && part == 2) {
                            kind = type.readString();
                        } else {
                            type.skipField();
                        }
                    }
                }
                case 2 -> raw = in.readBytes();
                default -> in.skipField();
            }
        }
        return new Envelope(apiVersion, kind, raw);
    }

    GroupVersionKind groupVersionKind() throws MalformedProtobufException {
        try {
            return GroupVersion.parse(apiVersion).kind(kindName);
        } catch (IllegalArgumentException e) {
            throw new MalformedProtobufException("unexpected GroupVersion string: " + apiVersion);
        }
    }

    /** Decodes the wrapped object, and adds the envelope's kind and version to it. */
    ObjectNode decodeObject(MessageReader reader, StructType type) throws MalformedProtobufException {
        ObjectNode object = Json.object();
        if (!kindName.isEmpty()) {
            object.put("kind", kindName);
        }
        if (!apiVersion.isEmpty()) {
            object.put("apiVersion", apiVersion);
        }
        object.setAll(reader.read(type, new WireReader(raw, 0, raw.length)));
        return object;
    }

    /**
     * Writes the trailing fields, an empty content encoding and content type. They come first because output is written
     * back to front.
     */
    static void writeTrailer(WireWriter out) {
        out.writeLengthAndTag(4, out.size());
        out.writeLengthAndTag(3, out.size());
    }

    /** Prepends the prefix, version and kind to the message written since {@link #writeTrailer}. */
    static void prependHeader(WireWriter out, String apiVersion, String kind) {
        out.writeLengthAndTag(2, TRAILER_BYTES);
        writePrefixAndTypeMeta(out, apiVersion, kind);
    }

    /**
     * Prepends the prefix, version, kind and length to the start of a message whose last {@code remainingBytes} bytes
     * are written separately.
     */
    static void writeHeader(WireWriter out, String apiVersion, String kind, long remainingBytes) {
        out.writeVarint(out.size() + remainingBytes);
        out.writeTag(2, WireReader.WIRE_TYPE_BYTES);
        writePrefixAndTypeMeta(out, apiVersion, kind);
    }

    private static void writePrefixAndTypeMeta(WireWriter out, String apiVersion, String kind) {
        int names = out.size();
        out.writeString(kind);
        out.writeLengthAndTag(2, names);
        int before = out.size();
        out.writeString(apiVersion);
        out.writeLengthAndTag(1, before);
        out.writeLengthAndTag(1, names);
        out.writeRaw(MAGIC_PREFIX);
    }
}
