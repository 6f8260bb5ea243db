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

    private static final StructType TYPE = TypeTable.get().metaStruct("ObjectMeta");

    private MetadataCodec() {}

    /**
     * Decoded metadata.
     *
     * @param problems the strict decoding errors, such as {@code unknown field "metadata.x"}
     */
    public record Metadata(ObjectNode metadata, List<String> problems) {}

    /**
     * Decodes a tree without modifying it. Null yields empty metadata.
     *
     * @throws ApiException a bad request whose message is only the decoding error, if the tree is not valid metadata
     */
    public static Metadata decode(JsonNode tree) {
        try (JsonParser parser = Json.parser(tree)) {
            parser.nextToken();
            TypedReader reader = new TypedReader(parser, "metadata");
            ObjectNode metadata = reader.read(TYPE);
            DecodingError problem = reader.typeError();
            if (problem != null) {
                throw ApiException.badRequest(problem.message());
            }
            Normalization.STORED.normalize(metadata, TYPE);
            return new Metadata(metadata, reader.problems());
        } catch (DecodingException e) {
            throw ApiException.badRequest(e.reason().message());
        }
    }

    /** Returns the invalid value for which {@link #decode} rejects a tree, or null if it is accepted. */
    public static @Nullable DecodingError findDecodingError(JsonNode tree) {
        return KindCodec.findDecodingError(tree, TYPE);
    }
}
