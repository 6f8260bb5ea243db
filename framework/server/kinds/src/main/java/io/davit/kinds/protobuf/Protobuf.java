package io.davit.kinds.protobuf;

import io.davit.kinds.codec.DecodedObject;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.GroupVersion;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes and decodes built-in objects, lists, {@code Status} and options as {@code
 * application/vnd.kubernetes.protobuf}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding">Protobuf encoding</a>
 */
public final class Protobuf {

    public static final String MEDIA_TYPE = "application/vnd.kubernetes.protobuf";

    private static final String MISSING_MAGIC_PREFIX_MESSAGE =
            "provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]";

    private Protobuf() {}

    /** Returns whether a kind has a protobuf encoding. Built-in kinds do; custom resources and {@code Table} do not. */
    public static boolean supports(GroupVersionKind kind) {
        StructType type = TypeTable.get().findByKind(kind);
        return type != null && type.declaredFields().stream().anyMatch(field -> field.protobufNumber() > 0);
    }

    /**
     * Encodes an object with its envelope. The object needs {@code apiVersion} and {@code kind}, but the items of a
     * list do not.
     */
    public static byte[] encode(JsonNode object) {
        return encode(Json.bytes(object));
    }

    /** Encodes an object from JSON that this server has written. */
    public static byte[] encode(byte[] json) {
        WireWriter out = new WireWriter();
        write(json, out);
        return out.toBytes();
    }

    private static void write(byte[] json, WireWriter out) {
        JsonIndex index = new JsonIndex();
        index.index(json);
        String apiVersion = stringField(index, "apiVersion");
        String kind = stringField(index, "kind");
        Envelope.writeTrailer(out);
        new MessageWriter(index, out)
                .write(structTypeOf(GroupVersion.parse(apiVersion).kind(kind)));
        Envelope.prependHeader(out, apiVersion, kind);
    }

    private static String stringField(JsonIndex index, String field) {
        int value = index.findMember(JsonIndex.ROOT_INDEX, field);
        return value == JsonIndex.ABSENT ? "" : index.asString(value);
    }

    /** Encodes a watch event with a four-byte length prefix. {@code json} is as for {@link #encode(byte[])}. */
    public static byte[] encodeWatchFrame(String type, byte[] json) {
        WireWriter out = new WireWriter();
        write(json, out);
        out.writeLengthAndTag(1, 0);
        out.writeLengthAndTag(2, 0);
        int before = out.size();
        out.writeString(type);
        out.writeLengthAndTag(1, before);
        out.writeRaw(ByteBuffer.allocate(Integer.BYTES).putInt(out.size()).array());
        return out.toBytes();
    }

    /** Returns whether the bytes start with a protobuf envelope. */
    public static boolean isProtobuf(byte[] bytes) {
        return Envelope.hasPrefix(bytes);
    }

    /** Decodes an object as kube-apiserver stores it in etcd. A kind that is not built in is a bad request. */
    public static ObjectNode decode(byte[] stored) {
        GroupVersionKind kind;
        try {
            kind = Envelope.read(stored).groupVersionKind();
        } catch (MalformedProtobufException e) {
            throw ApiException.badRequest(e.message());
        }
        KindCodec codec = KindCodec.forKind(kind);
        if (codec == null) {
            throw ApiException.badRequest(
                    "no kind \"" + kind.kind() + "\" is known in version \"" + kind.apiVersion() + "\"");
        }
        return decode(stored, codec).object();
    }

    /**
     * Decodes a request body, with the same errors as a JSON body of {@code codec}'s kind. Unknown fields are silently
     * dropped.
     */
    public static DecodedObject decode(byte[] body, KindCodec codec) {
        if (!Envelope.hasPrefix(body)) {
            throw codec.unrecognizedKindError(MISSING_MAGIC_PREFIX_MESSAGE, body);
        }
        try {
            Envelope envelope = Envelope.read(body);
            StructType type = TypeTable.get().findByKind(withDefaults(envelope, codec.kind()));
            if (type == null) {
                ObjectNode names = Json.object();
                names.put("kind", envelope.kindName()).put("apiVersion", envelope.apiVersion());
                return codec.decode(names);
            }
            return codec.decode(envelope.decodeObject(new MessageReader(), type));
        } catch (MalformedProtobufException e) {
            throw codec.decodeError(e.message());
        }
    }

    private static GroupVersionKind withDefaults(Envelope envelope, GroupVersionKind expected)
            throws MalformedProtobufException {
        GroupVersionKind groupVersionKind = envelope.groupVersionKind();
        String kind = groupVersionKind.kind().isEmpty() ? expected.kind() : groupVersionKind.kind();
        return envelope.apiVersion().isEmpty()
                ? expected.groupVersion().kind(kind)
                : groupVersionKind.groupVersion().kind(kind);
    }

    static StructType structTypeOf(GroupVersionKind kind) {
        @Nullable StructType type = TypeTable.get().findByKind(kind);
        if (type == null) {
            throw new IllegalArgumentException(kind + " has no protobuf encoding");
        }
        return type;
    }
}
