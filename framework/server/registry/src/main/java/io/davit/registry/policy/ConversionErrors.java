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
    static String afterMerge(GroupVersionKind kind, ObjectNode merged, ApiException refusal) {
        if (!(unreadable(kind, merged) instanceof DecodingError.WrongType wrong)) {
            return refusal.message();
        }
        String why = wrong.isFraction() ? "cannot convert float64 to " + wrong.type() : wrong.textWithoutPlace();
        return "unable to convert unstructured object to " + kind.group() + "/" + kind.version() + ", Kind="
                + kind.kind() + ": " + why;
    }

    /** Formats the error for a JSON patch. */
    static String afterPatch(GroupVersionKind kind, ObjectNode patched, ApiException refusal) {
        DecodingError decodingError = unreadable(kind, patched);
        return decodingError == null ? refusal.message() : decodingError.text();
    }

    private static @Nullable DecodingError unreadable(GroupVersionKind kind, ObjectNode object) {
        KindCodec codec = KindCodec.of(kind);
        if (codec != null) {
            return codec.unreadable(object);
        }
        // only the metadata of a custom resource has Go types
        JsonNode metadata = object.get("metadata");
        return metadata == null ? null : MetadataCodec.unreadable(metadata);
    }
}
