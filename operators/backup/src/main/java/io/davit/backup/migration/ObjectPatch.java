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
    private static final Set<String> OPERATIONS = Set.of("add", "remove", "replace", "move", "copy", "test");

    /** The API server's limit for a request body. */
    private static final int MAX_BYTES = 3 << 20;

    private final String field;
    private final PatchTarget target;
    private final JsonNode document;
    private final @Nullable Type type;
    private volatile boolean matched;

    /**
     * @param field the patch's path in the spec
     * @throws BackupException if the patch is malformed
     */
    ObjectPatch(String field, RestorePatch patch) {
        this.field = field;
        this.target = new PatchTarget(field + ".target", patch.target());
        this.type = patch.type();
        this.document = parse(patch.patch());
        if (type == Type.JSON || (type == null && document.isArray())) {
            requireOperations();
        } else if (!document.isObject()) {
            throw invalid(
                    type == null
                            ? "must be a map, or a list of JSON patch operations"
                            : "must be a map for type " + type);
        }
    }

    private JsonNode parse(String text) {
        try {
            List<YamlBody> documents = YamlBody.readAll(text.getBytes(StandardCharsets.UTF_8));
            if (documents.size() != 1) {
                throw invalid("must be one YAML or JSON document");
            }
            return documents.getFirst().root();
        } catch (YamlBody.InvalidYamlException e) {
            throw invalid(e.message());
        }
    }

    private void requireOperations() {
        if (!document.isArray()) {
            throw invalid("must be a list of operations for type JSON");
        }
        for (JsonNode operation : document) {
            if (!isOperation(operation)) {
                throw invalid("each operation needs an op (add, remove, replace, move, copy or test)"
                        + " and a path that starts with a slash");
            }
        }
    }

    private static boolean isOperation(JsonNode operation) {
        return OPERATIONS.contains(operation.path("op").stringValue(""))
                && operation.path("path").stringValue("").startsWith("/");
    }

    private BackupException invalid(String problem) {
        return Migration.invalid(field + ".patch", problem);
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
            Optional<ObjectNode> patched = patch(kind, before);
            if (patched.isEmpty()) {
                return Optional.empty();
            }
            matched = true;
            byte[] json = Json.bytes(patched.get());
            if (json.length > MAX_BYTES) {
                throw failure("the result is larger than 3 MiB");
            }
            requireSameIdentity(before, patched.get());
            checkFields(kind, before, patched.get(), warnings);
            return Optional.of(ObjectJson.read(path.toString(), json));
        } catch (ApiException e) {
            // The API server's messages can quote the object.
            throw failure(path.resource().equals("secrets") ? "the result is not a valid Secret" : e.message());
        }
    }

    private Optional<ObjectNode> patch(GroupVersionKind kind, ObjectNode object) {
        byte[] json = Json.bytes(document);
        if (document.isArray()) {
            return switch (JsonPatch.parse(json).tryOn(object)) {
                case JsonPatch.Result.Patched(ObjectNode patched) -> Optional.of(patched);
                case JsonPatch.Result.TestFailed _ -> Optional.empty();
                case JsonPatch.Result.Unfit(String reason) -> throw failure(reason);
            };
        }
        boolean builtIn = KindCodec.of(kind) != null;
        if (type == Type.Strategic && !builtIn) {
            throw failure("only built-in kinds support strategic merge patches: use type Merge or JSON");
        }
        return Optional.of(
                builtIn && type != Type.Merge
                        ? StrategicMergePatch.apply(object, json, BuiltInSchemas.schemaFor(kind))
                        : MergePatch.apply(object, json));
    }

    private void requireSameIdentity(ObjectNode before, ObjectNode after) {
        for (String pointer : IDENTITY_FIELDS) {
            if (!before.at(pointer).equals(after.at(pointer))) {
                throw failure("it must not change " + pointer.substring(1).replace('/', '.'));
            }
        }
    }

    /** Rejects values of the wrong type. An unknown field is only a warning, because a newer cluster may know it. */
    private void checkFields(GroupVersionKind kind, ObjectNode before, ObjectNode after, Consumer<String> warnings) {
        KindCodec codec = KindCodec.of(kind);
        if (codec != null) {
            List<String> existingProblems = codec.decode(before).problems();
            codec.decode(after).problems().stream()
                    .filter(problem -> !existingProblems.contains(problem))
                    .findFirst()
                    .ifPresent(problem -> warnings.accept(field + ": " + problem));
        }
    }

    private BackupException failure(String cause) {
        matched = true;
        return new BackupException("PatchFailed", field + " does not apply: " + cause);
    }

    boolean hasMatched() {
        return matched;
    }

    @Override
    public String toString() {
        return field;
    }
}
