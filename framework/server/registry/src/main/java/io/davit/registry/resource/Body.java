package io.davit.registry.resource;

import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.protobuf.Protobuf;
import io.davit.model.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** A raw request body and its format. */
public record Body(byte[] bytes, Format format) {

    /** The encoding of a body. */
    public enum Format {
        JSON,
        YAML,
        PROTOBUF
    }

    /** Decodes the body as a built-in kind. */
    public io.davit.kinds.codec.DecodedObject decode(KindCodec codec) {
        return switch (format) {
            case JSON -> codec.decodeJson(bytes);
            case YAML -> codec.decodeYaml(bytes);
            case PROTOBUF -> Protobuf.decode(bytes, codec);
        };
    }

    /** Creates a body for an internal write. */
    public static Body of(ObjectNode object) {
        return new Body(Json.bytes(object), Format.JSON);
    }
}
