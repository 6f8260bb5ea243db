package io.davit.backup.migration;

import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.crds.backup.RestorePatch;
import io.davit.crds.backup.RestorePatch.Type;
import io.davit.kinds.codec.KindCodec;
import io.davit.kinds.codec.YamlBody;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.locations.BackupException;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.patch.JsonPatch;
import io.davit.patch.MergePatch;
import io.davit.patch.StrategicMergePatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One patch of a Restore, applied as the API server would apply it.
 *
 * <p>It cannot change an object's identity, so it writes only to the namespaces and resources that the Restore selects.
 */
final class ObjectPatch {

    private static final List<String> IDENTITY_FIELDS =
            List.of("/apiVersion", "/kind", "/metadata/namespace", "/metadata/name", "/metadata/uid");
    private static final Set<String> JSON_PATCH_OPERATIONS = Set.of("add", "remove", "replace", "move", "copy", "test");

    /** The API server's limit for a request body. */
    private static final int MAX_OBJECT_BYTES = 3 << 20;

    private final String specPath;
    private final PatchTarget target;
    private final JsonNode patchDocument;
    private final @Nullable Type type;
    private volatile boolean matched;

    /**
     * @param specPath the patch's path in the spec
     * @throws BackupException if the patch is malformed
     */
    ObjectPatch(String specPath, RestorePatch patch) {
        this.specPath = specPath;
        this.target = new PatchTarget(specPath + ".target", patch.target());
        this.type = patch.type();
        this.patchDocument = parse(patch.patch());
        if (type == Type.JSON || (type == null && patchDocument.isArray())) {
            requireJsonPatchOperations();
        } else if (!patchDocument.isObject()) {
            throw invalidPatchException(
                    type == null
                            ? "must be a map, or a list of JSON patch operations"
                            : "must be a map for type " + type);
        }
    }

    private JsonNode parse(String text) {
        try {
            List<YamlBody> documents = YamlBody.readAll(text.getBytes(StandardCharsets.UTF_8));
            if (documents.size() != 1) {
                throw invalidPatchException("must be one YAML or JSON document");
            }
            return documents.getFirst().root();
        } catch (YamlBody.InvalidYamlException e) {
            throw invalidPatchException(e.message());
        }
    }

    private void requireJsonPatchOperations() {
        if (!patchDocument.isArray()) {
            throw invalidPatchException("must be a list of operations for type JSON");
        }
        for (JsonNode operation : patchDocument) {
            if (!isOperation(operation)) {
                throw invalidPatchException("each operation needs an op (add, remove, replace, move, copy or test)"
                        + " and a path that starts with a slash");
            }
        }
    }

    private static boolean isOperation(JsonNode operation) {
        return JSON_PATCH_OPERATIONS.contains(operation.path("op").stringValue(""))
                && operation.path("path").stringValue("").startsWith("/");
    }

    private BackupException invalidPatchException(String problem) {
        return Migration.invalidSpecException(specPath + ".patch", problem);
    }

    boolean selects(ObjectPath path, com.fasterxml.jackson.databind.JsonNode original) {
        return target.matches(path, original);
    }

    /**
     * Returns the patched object; empty if a {@code test} operation fails.
     *
     * @throws BackupException if the patch does not apply
     */
    Optional<com.fasterxml.jackson.databind.node.ObjectNode> apply(
            ObjectPath path, com.fasterxml.jackson.databind.JsonNode object, Consumer<String> warnings) {
        GroupVersionKind kind = new GroupVersionKind(
                path.group(), path.version(), object.path("kind").asText());
        try {
            // The patch module has Jackson 3 trees, and the Kubernetes client has Jackson 2 trees.
            ObjectNode before = Json.parseObject(ObjectJson.write(object));
            Optional<ObjectNode> patched = applyPatchDocument(kind, before);
            if (patched.isEmpty()) {
                return Optional.empty();
            }
            matched = true;
            byte[] json = Json.bytes(patched.get());
            if (json.length > MAX_OBJECT_BYTES) {
                throw patchFailedException("the result is larger than 3 MiB");
            }
            requireSameIdentity(before, patched.get());
            checkFields(kind, before, patched.get(), warnings);
            return Optional.of(ObjectJson.read(path.toString(), json));
        } catch (ApiException e) {
            // The API server's messages can quote the object.
            throw patchFailedException(
                    path.resource().equals("secrets") ? "the result is not a valid Secret" : e.message());
        }
    }

    private Optional<ObjectNode> applyPatchDocument(GroupVersionKind kind, ObjectNode object) {
        byte[] json = Json.bytes(patchDocument);
        if (patchDocument.isArray()) {
            return switch (JsonPatch.parse(json).tryOn(object)) {
                case JsonPatch.Result.Patched(ObjectNode patched) -> Optional.of(patched);
                case JsonPatch.Result.TestFailed _ -> Optional.empty();
                case JsonPatch.Result.Unfit(String reason) -> throw patchFailedException(reason);
            };
        }
        boolean builtIn = KindCodec.forKind(kind) != null;
        if (type == Type.Strategic && !builtIn) {
            throw patchFailedException("only built-in kinds support strategic merge patches: use type Merge or JSON");
        }
        return Optional.of(
                builtIn && type != Type.Merge
                        ? StrategicMergePatch.apply(object, json, BuiltInSchemas.schemaFor(kind))
                        : MergePatch.apply(object, json));
    }

    private void requireSameIdentity(ObjectNode before, ObjectNode after) {
        for (String pointer : IDENTITY_FIELDS) {
            if (!before.at(pointer).equals(after.at(pointer))) {
                throw patchFailedException(
                        "it must not change " + pointer.substring(1).replace('/', '.'));
            }
        }
    }

    /** Rejects values of the wrong type. An unknown field is only a warning, because a newer cluster may know it. */
    private void checkFields(GroupVersionKind kind, ObjectNode before, ObjectNode after, Consumer<String> warnings) {
        KindCodec codec = KindCodec.forKind(kind);
        if (codec != null) {
            List<String> existingProblems = codec.decode(before).strictErrors();
            codec.decode(after).strictErrors().stream()
                    .filter(problem -> !existingProblems.contains(problem))
                    .findFirst()
                    .ifPresent(problem -> warnings.accept(specPath + ": " + problem));
        }
    }

    private BackupException patchFailedException(String cause) {
        matched = true;
        return new BackupException("PatchFailed", specPath + " does not apply: " + cause);
    }

    boolean hasMatched() {
        return matched;
    }

    @Override
    public String toString() {
        return specPath;
    }
}
