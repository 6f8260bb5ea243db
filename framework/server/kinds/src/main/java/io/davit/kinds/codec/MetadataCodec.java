package io.davit.kinds.codec;

import io.davit.kinds.type.StructType;
import io.davit.kinds.type.TypeTable;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes the metadata of a custom resource, whose other fields have no built-in type.
 *
 * <p>The result matches kube-apiserver's: empty strings, lists and maps are omitted, times are canonical, and unknown
 * fields are dropped.
 */
public final class MetadataCodec {

    private static final StructType OBJECT_META_TYPE = TypeTable.get().requireMetaStruct("ObjectMeta");

    private MetadataCodec() {}

    /**
     * Decoded metadata.
     *
     * @param strictErrors the strict decoding errors, such as {@code unknown field "metadata.x"}
     */
    public record DecodedMetadata(ObjectNode metadata, List<String> strictErrors) {}

    /**
     * Decodes a tree without modifying it. Null yields empty metadata.
     *
     * @throws ApiException a bad request whose message is only the decoding error, if the tree is not valid metadata
     */
    public static DecodedMetadata decode(JsonNode tree) {
        try (JsonParser parser = Json.parser(tree)) {
            parser.nextToken();
            TypedReader reader = new TypedReader(parser, "metadata");
            ObjectNode metadata = reader.read(OBJECT_META_TYPE);
            DecodingError problem = reader.typeError();
            if (problem != null) {
                throw ApiException.badRequest(problem.message());
            }
            Normalization.STORED.normalize(metadata, OBJECT_META_TYPE);
            return new DecodedMetadata(metadata, reader.strictErrors());
        } catch (DecodingException e) {
            throw ApiException.badRequest(e.error().message());
        }
    }

    /** Returns the invalid value for which {@link #decode} rejects a tree, or null if it is accepted. */
    public static @Nullable DecodingError findDecodingError(JsonNode tree) {
        return KindCodec.findDecodingError(tree, OBJECT_META_TYPE);
    }
}
