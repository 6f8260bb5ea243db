package io.davit.registry.crd;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.codec.MetadataCodec;
import io.davit.kinds.codec.YamlBody;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import io.davit.patch.typed.Type;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ScalePaths;
import io.davit.registry.resource.VersionCodec;
import io.davit.registry.watchcache.ObjectView;
import io.davit.registry.watchcache.RenderCache;
import io.davit.schema.Defaulter;
import io.davit.schema.Pruner;
import io.davit.schema.Schema;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The codec for one version of a custom resource. Its working form is the served version. */
final class CustomVersionCodec implements VersionCodec {

    private static final Schema EMPTY_SCHEMA = Schema.read(Json.object());

    private static final Schema OBJECT_META_SCHEMA = loadObjectMetaSchema();

    private final ResourceDefinition definition;
    private final Schema schema;
    private final VersionConverter converter;
    private final @Nullable ScalePaths scalePaths;
    private final Strategy strategy;
    private final ObjectView view;

    CustomVersionCodec(
            ResourceDefinition definition,
            VersionConverter converter,
            @Nullable ScalePaths scalePaths,
            RenderCache renderCache) {
        this.definition = definition;
        this.schema = definition.schema();
        this.converter = converter;
        this.scalePaths = scalePaths;
        this.strategy = new CustomResourceStrategy(definition, schema, scalePaths);
        this.view = new CustomResourceView(converter, definition.kind().apiVersion(), renderCache);
    }

    private static Schema loadObjectMetaSchema() {
        Schema partialObjectSchema =
                BuiltInSchemas.schemaFor(new GroupVersionKind("meta.k8s.io", "v1", "PartialObjectMetadata"));
        return Objects.requireNonNull(partialObjectSchema.property("metadata"), "a schema of metadata");
    }

    @Override
    public Decoded decode(Body body) {
        return switch (body.format()) {
            case JSON -> decodeJson(body.bytes());
            case YAML -> {
                try {
                    YamlBody document = YamlBody.read(body.bytes());
                    yield decode(document.root(), document.strictErrors(), body.bytes());
                } catch (YamlBody.InvalidYamlException e) {
                    throw KindCodec.unrecognizedKindError(definition.kind(), e.message(), body.bytes());
                }
            }
            case PROTOBUF ->
                throw new ApiException(
                        Reason.UNSUPPORTED_MEDIA_TYPE,
                        "custom resources do not support protobuf - accepted media types include: application/json,"
                                + " application/yaml");
        };
    }

    /** If a patch changes the apiVersion, the schema is not applied and validation rejects the object. */
    @Override
    public Decoded decode(ObjectNode tree) {
        ObjectNode object = tree.deepCopy();
        String apiVersion = object.path("apiVersion").asString("");
        for (String field : List.of("kind", "apiVersion")) {
            if (object.path(field).asString("").isEmpty()) {
                throw missingFieldError(field.equals("kind") ? "Kind" : field, Json.bytes(tree));
            }
        }
        return toDecoded(
                object,
                List.of(),
                apiVersion.equals(definition.kind().apiVersion()) ? schema : EMPTY_SCHEMA,
                definition.kind());
    }

    @Override
    public boolean requiresApiVersion() {
        return false;
    }

    /** Keeps applied nulls, so that validation sees them. */
    @Override
    public Decoded decodeApplied(ObjectNode tree) {
        ObjectNode object = tree.deepCopy();
        decodeMetadata(object, new ArrayList<>(), definition.kind());
        if (converter.prunesUnknownFields()) {
            Pruner.prune(object, schema);
        }
        return Decoded.withoutErrors(object);
    }

    private Decoded decodeJson(byte[] bytes) {
        JsonDocument document = KindCodec.parseDocument(definition.kind(), bytes);
        List<String> duplicates = document.duplicates().stream()
                .map(path -> "duplicate field \"" + path + "\"")
                .toList();
        return decode(document.root(), duplicates, bytes);
    }

    private Decoded decode(JsonNode root, List<String> problems, byte[] body) {
        GroupVersionKind kind = KindCodec.readDeclaredKind(definition.kind(), root, body);
        if (!(root instanceof ObjectNode object) || kind.kind().isEmpty()) {
            throw missingFieldError("Kind", body);
        }
        Decoded decoded =
                toDecoded(object, problems, kind.kind().equals(definition.kind().kind()) ? schema : null, kind);
        if (!kind.groupVersion().equals(definition.kind().groupVersion())) {
            throw ApiException.badRequest(
                    "the API version in the data (" + object.path("apiVersion").asString("")
                            + ") does not match the expected API version ("
                            + definition.kind().apiVersion() + ")");
        }
        return decoded;
    }

    private ApiException missingFieldError(String description, byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8);
        return KindCodec.unrecognizedKindError(
                definition.kind(), "Object '" + description + "' is missing in '" + text + "'", body);
    }

    /**
     * @param pruningSchema the schema for pruning; null for an object of another kind, which validation rejects
     */
    private Decoded toDecoded(
            ObjectNode object, List<String> previous, @Nullable Schema pruningSchema, GroupVersionKind kind) {
        List<String> all = new ArrayList<>(previous);
        decodeMetadata(object, all, kind);
        if (converter.prunesUnknownFields() && pruningSchema != null) {
            try {
                Pruner.prune(object, pruningSchema).forEach(path -> all.add("unknown field \"" + path + "\""));
            } catch (ApiException e) {
                throw KindCodec.decodeError(definition.kind(), e.message());
            }
            Defaulter.dropNulls(object, pruningSchema);
        }
        io.davit.kinds.codec.DecodedObject decodedWithProblems =
                new io.davit.kinds.codec.DecodedObject(object, definition.kind(), all);
        return new Decoded(object, decodedWithProblems.warnings(), decodedWithProblems.strictErrorMessage());
    }

    /** Decodes the metadata like that of a built-in kind, since it is the same for all kinds. */
    private void decodeMetadata(ObjectNode object, List<String> problems, GroupVersionKind kind) {
        JsonNode sent = object.get("metadata");
        if (sent == null) {
            return;
        }
        try {
            MetadataCodec.DecodedMetadata read = MetadataCodec.decode(sent);
            problems.addAll(read.strictErrors());
            object.set("metadata", read.metadata());
        } catch (ApiException e) {
            throw KindCodec.decodeError(kind, definition.kind(), e.message());
        }
    }

    @Override
    public ObjectNode emptyObject() {
        return Json.object()
                .put("apiVersion", definition.kind().apiVersion())
                .put("kind", definition.kind().kind());
    }

    @Override
    public ObjectNode servedToWorking(ObjectNode served) {
        return served;
    }

    @Override
    public ObjectNode workingToServed(ObjectNode working) {
        return working;
    }

    /** Round-trips the object through its stored form, so that a write returns the same result as a read. */
    @Override
    public ObjectNode toResponse(ObjectNode working, byte[] stored) {
        return storedToWorking(Json.parseObject(stored));
    }

    /** Ignores the metadata, which a read does not change. */
    @Override
    public boolean isResponseSameAsStored(ObjectNode working) {
        if (!definition.kind().apiVersion().equals(converter.storageVersion())) {
            return false;
        }
        ObjectNode content = Json.object().setAll(working);
        content.remove("metadata");
        return storedToWorking(content.deepCopy()).equals(content);
    }

    @Override
    public ObjectNode storedToWorking(ObjectNode stored) {
        return converter
                .fromStored(List.of(stored), definition.kind().apiVersion())
                .getFirst();
    }

    @Override
    public ObjectNode workingToStored(ObjectNode working) {
        return converter.toStored(working);
    }

    @Override
    public ObjectNode convert(ObjectNode served, VersionCodec other) {
        String apiVersion = other.emptyObject().path("apiVersion").asString("");
        return converter.toVersion(served, apiVersion);
    }

    @Override
    public ObjectView view() {
        return view;
    }

    @Override
    public Strategy strategy() {
        return strategy;
    }

    @Override
    public @Nullable Schema patchSchema() {
        return null;
    }

    @Override
    public Type type() {
        return Type.custom(schema, OBJECT_META_SCHEMA, !converter.prunesUnknownFields());
    }

    @Override
    public @Nullable ScalePaths scalePaths() {
        return scalePaths;
    }
}
