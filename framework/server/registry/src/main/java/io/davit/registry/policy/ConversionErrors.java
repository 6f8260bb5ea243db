package io.davit.registry.policy;

import io.davit.kinds.codec.DecodingError;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.codec.MetadataCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats upstream's conversion errors for a mutation whose result is not a valid object of its kind. */
final class ConversionErrors {

    private ConversionErrors() {}

    /** Formats the error for an apply configuration. */
    static String forApplyConfiguration(GroupVersionKind kind, ObjectNode merged, ApiException rejection) {
        if (!(findDecodingError(kind, merged) instanceof DecodingError.WrongType wrongType)) {
            return rejection.message();
        }
        String reason = wrongType.isFraction()
                ? "cannot convert float64 to " + wrongType.type()
                : wrongType.messageWithoutField();
        return "unable to convert unstructured object to " + kind.group() + "/" + kind.version() + ", Kind="
                + kind.kind() + ": " + reason;
    }

    /** Formats the error for a JSON patch. */
    static String forJsonPatch(GroupVersionKind kind, ObjectNode patched, ApiException rejection) {
        DecodingError decodingError = findDecodingError(kind, patched);
        return decodingError == null ? rejection.message() : decodingError.message();
    }

    private static @Nullable DecodingError findDecodingError(GroupVersionKind kind, ObjectNode object) {
        KindCodec codec = KindCodec.forKind(kind);
        if (codec != null) {
            return codec.findDecodingError(object);
        }
        // only the metadata of a custom resource has Go types
        JsonNode metadata = object.get("metadata");
        return metadata == null ? null : MetadataCodec.findDecodingError(metadata);
    }
}
