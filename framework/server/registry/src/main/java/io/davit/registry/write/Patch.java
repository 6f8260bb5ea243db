package io.davit.registry.write;

import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.patch.JsonPatch;
import io.davit.patch.MergePatch;
import io.davit.patch.StrategicMergePatch;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.resource.TreeCodec;
import io.davit.schema.Schema;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A parsed patch, which can be applied repeatedly. */
public sealed interface Patch {

    /** A Scale has no lists, so a strategic merge needs no schema details. */
    Schema SCALE_SCHEMA = Schema.builder().type("object").build();

    ObjectNode applyTo(ObjectNode object);

    /**
     * Returns the text that represents the patch in an error, usually the patched object.
     *
     * @param object the patched object, as returned by {@link TreeCodec#inApiFieldOrder}
     */
    String valueForErrorMessage(ObjectNode object);

    /**
     * Returns why the patched object is invalid, if this patch type words that differently from the decoder; otherwise
     * empty.
     */
    default String describeInvalidResult(ObjectNode patched, TreeCodec codec) {
        return "";
    }

    /** Returns the strict decoding errors of the patch itself, such as duplicate keys. */
    List<String> strictErrors();

    static Patch parse(String mediaType, byte[] document, ServedVersion servedVersion) {
        return parse(mediaType, document, servedVersion, servedVersion.codec().patchSchema());
    }

    /** Parses a patch for the scale subresource, which supports strategic merge patches if its resource does. */
    static Patch parseForScale(String mediaType, byte[] document, ServedVersion servedVersion) {
        return parse(
                mediaType,
                document,
                servedVersion,
                servedVersion.definition().isCustomResource() ? null : SCALE_SCHEMA);
    }

    private static Patch parse(
            String mediaType, byte[] document, ServedVersion servedVersion, @Nullable Schema schema) {
        return switch (mediaType) {
            case "application/json-patch+json" -> deferParseError(() -> Schemaless.of(JsonPatch.parse(document)));
            case "application/merge-patch+json" -> deferParseError(() -> Schemaless.of(MergePatch.parse(document)));
            case "application/strategic-merge-patch+json" -> {
                if (schema == null) {
                    throw unsupportedMediaType(servedVersion);
                }
                yield deferParseError(() -> new Strategic(StrategicMergePatch.parse(document), schema));
            }
            default -> throw unsupportedMediaType(servedVersion);
        };
    }

    /** Defers a parse error until the patch is applied, so that a missing object is reported first. */
    private static Patch deferParseError(Supplier<Patch> document) {
        try {
            return document.get();
        } catch (ApiException e) {
            return new Malformed(e);
        }
    }

    private static ApiException unsupportedMediaType(ServedVersion servedVersion) {
        return servedVersion.definition().isCustomResource()
                ? new ApiException(
                        Reason.UNSUPPORTED_MEDIA_TYPE,
                        "the body of the request was in an unknown format - accepted media types include:"
                                + " application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml")
                : new ApiException(
                        Reason.UNSUPPORTED_MEDIA_TYPE, "415: Unsupported Media Type", Details.of("", "", ""));
    }

    /** A patch that could not be parsed. */
    record Malformed(ApiException cause) implements Patch {
        @Override
        public ObjectNode applyTo(ObjectNode object) {
            throw cause;
        }

        @Override
        public String valueForErrorMessage(ObjectNode object) {
            throw cause;
        }

        @Override
        public List<String> strictErrors() {
            return List.of();
        }
    }

    /** A patch that needs no schema: a JSON patch (RFC 6902) or a merge patch (RFC 7386). */
    record Schemaless(
            UnaryOperator<ObjectNode> patch, Function<ObjectNode, String> errorFormatter, List<String> strictErrors)
            implements Patch {

        static Schemaless of(JsonPatch patch) {
            return new Schemaless(patch::applyTo, patch::shown, patch.problems());
        }

        static Schemaless of(MergePatch patch) {
            return new Schemaless(patch::applyTo, patch::shown, patch.problems());
        }

        @Override
        public ObjectNode applyTo(ObjectNode object) {
            return patch.apply(object);
        }

        @Override
        public String valueForErrorMessage(ObjectNode object) {
            return errorFormatter.apply(object);
        }
    }

    /** A strategic merge patch, for kinds whose schema defines how lists are merged. */
    record Strategic(StrategicMergePatch patch, Schema schema) implements Patch {
        @Override
        public ObjectNode applyTo(ObjectNode object) {
            return patch.applyTo(object, schema);
        }

        @Override
        public String valueForErrorMessage(ObjectNode object) {
            return patch.shown();
        }

        @Override
        public String describeInvalidResult(ObjectNode patched, TreeCodec codec) {
            return codec.coerceOrDescribeError(patched);
        }

        @Override
        public List<String> strictErrors() {
            return patch.problems();
        }
    }
}
