package io.davit.patch;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON Patch, whose operations are applied in order and atomically.
 *
 * <p>A patch is parsed once and can be reapplied after conflicts; it never modifies its input. It deviates from the
 * standard as kube-apiserver does: {@code replace} adds a missing member, {@code copy} from a missing member copies
 * null, negative indices count from the end, a missing {@code value} is null, and anything before a path's first slash
 * is ignored. Unlike kube-apiserver, {@code test} compares values rather than their serialization. A patch has at most
 * 10,000 operations (413), its copies total at most 3 MiB, and its result has at most {@link Json#MAX_DEPTH} levels. A
 * malformed patch is a 400, and an inapplicable operation is a 422.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6902">RFC 6902</a>
 */
public final class JsonPatch {

    private static final int MAX_OPERATIONS = 10_000;
    private static final int MAX_COPIED_BYTES = 3 * 1024 * 1024;
    private static final Set<String> STRING_FIELDS = Set.of("op", "path", "from");

    private final List<Operation> operations;
    private final List<String> strictDecodingErrors;

    private JsonPatch(List<Operation> operations, List<String> strictDecodingErrors) {
        this.operations = operations;
        this.strictDecodingErrors = strictDecodingErrors;
    }

    public static JsonPatch parse(byte[] document) {
        JsonDocument parsed = PatchErrors.parseOrThrow(document);
        if (parsed.root().isNull()) {
            return new JsonPatch(List.of(), List.of());
        }
        if (!(parsed.root() instanceof ArrayNode list)) {
            throw PatchErrors.wrongType(parsed.root(), "value of type []handlers.jsonPatchOp");
        }
        List<String> problems = new ArrayList<>();
        parsed.duplicates().forEach(path -> problems.add("json patch duplicate field " + Json.quote(path)));
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            operations.add(Operation.parse(list.get(i), i, problems));
        }
        if (operations.size() > MAX_OPERATIONS) {
            throw new ApiException(
                    Reason.REQUEST_ENTITY_TOO_LARGE,
                    "Request entity too large: The allowed maximum operations in a JSON patch is " + MAX_OPERATIONS
                            + ", got " + operations.size());
        }
        return new JsonPatch(operations, problems);
    }

    /** Parses a patch and applies it. */
    public static ObjectNode apply(ObjectNode object, byte[] document) {
        return parse(document).applyTo(object);
    }

    /**
     * Returns the problems that strict field validation rejects and the default mode warns about, such as {@code json
     * patch unknown field "[0].comment"}.
     */
    public List<String> problems() {
        return List.copyOf(strictDecodingErrors);
    }

    /** Creates a patch from a list of operations. */
    public static JsonPatch of(ArrayNode operations) {
        List<Operation> all = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            all.add(Operation.parse(operations.get(i), i, new ArrayList<>()));
        }
        return new JsonPatch(all, List.of());
    }

    public ObjectNode applyTo(ObjectNode object) {
        try {
            return apply(object);
        } catch (OperationException e) {
            throw PatchErrors.cannotApplyError();
        }
    }

    /** Like {@link #applyTo}, but returns a failure instead of throwing. */
    public Result tryOn(ObjectNode object) {
        try {
            return new Result.Patched(apply(object));
        } catch (OperationException e) {
            return e.testFailed ? new Result.TestFailed() : new Result.Unfit(e.reason());
        }
    }

    private ObjectNode apply(ObjectNode object) {
        PatchApplier applier = new PatchApplier(object.deepCopy());
        operations.forEach(applier::apply);
        if (applier.root instanceof ObjectNode result) {
            return JsonTrees.checkDepth(result);
        }
        throw PatchErrors.notAnObject(applier.root);
    }

    /** The result of applying a patch. */
    public sealed interface Result {

        record Patched(ObjectNode object) implements Result {}

        /** A {@code test} operation failed. */
        record TestFailed() implements Result {}

        /** An operation cannot be applied to the object. */
        record Unfit(String why) implements Result {}
    }

    /** Thrown internally for an operation that cannot be applied. */
    private static final class OperationException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final boolean testFailed;

        OperationException(String reason, boolean testFailed) {
            super(reason, null, false, false);
            this.testFailed = testFailed;
        }

        String reason() {
            String reason = getMessage();
            return reason == null ? "" : reason;
        }

        static OperationException of(String reason) {
            return new OperationException(reason, false);
        }

        static OperationException missingValue(String reason) {
            return of(reason + ": missing value");
        }
    }

    /** Formats the patched object for an error message. The patch must be applicable. */
    public String shown(ObjectNode object) {
        PatchApplier applier = new PatchApplier(object.deepCopy());
        operations.forEach(applier::apply);
        applier.traversedNodes.add(applier.root);
        return PatchPrinter.toJson(applier.root, applier.traversedNodes);
    }

    private record Operation(String op, boolean hasFrom, String from, boolean hasPath, String path, JsonNode value) {

        private static final Operation EMPTY = new Operation("", false, "", false, "", NullNode.getInstance());

        static Operation parse(JsonNode node, int index, List<String> problems) {
            if (node.isNull()) {
                return EMPTY;
            }
            if (!node.isObject()) {
                throw PatchErrors.wrongType(node, "value of type handlers.jsonPatchOp");
            }
            node.properties().forEach(member -> validateField(member.getKey(), member.getValue(), index, problems));
            JsonNode value = node.get("value");
            return new Operation(
                    node.path("op").asString(""),
                    node.has("from"),
                    node.path("from").asString(""),
                    node.has("path"),
                    node.path("path").asString(""),
                    value == null ? NullNode.getInstance() : value);
        }

        private static void validateField(String name, JsonNode value, int index, List<String> problems) {
            if (STRING_FIELDS.contains(name)) {
                if (!value.isString() && !value.isNull()) {
                    throw PatchErrors.wrongType(value, "struct field jsonPatchOp." + name + " of type string");
                }
            } else if (!name.equals("value")) {
                problems.add("json patch unknown field " + Json.quote("[" + index + "]." + name));
            }
        }
    }

    /** The state of one application of the patch: the document after the operations so far. */
    private static final class PatchApplier {

        /** The objects that paths have traversed. */
        private final Set<JsonNode> traversedNodes = Collections.newSetFromMap(new IdentityHashMap<>());

        private JsonNode root;
        private int copiedBytes;

        PatchApplier(ObjectNode root) {
            this.root = root;
        }

        void apply(Operation operation) {
            String op = operation.op();
            if (!operation.hasPath()) {
                throw OperationException.missingValue(op + " operation failed to decode path");
            }
            if (!operation.hasFrom() && (op.equals("move") || op.equals("copy"))) {
                throw OperationException.missingValue(
                        op + " operation failed to decode from: operation, missing from field");
            }
            switch (op) {
                case "add" -> add(operation.path(), operation.value().deepCopy());
                case "remove" -> remove(operation.path());
                case "replace" -> replace(operation.path(), operation.value().deepCopy());
                case "move" -> move(operation.from(), operation.path());
                case "copy" -> copy(operation.from(), operation.path());
                case "test" -> test(operation.path(), operation.value());
                default -> throw OperationException.of("Unexpected kind: " + op);
            }
        }

        private void add(String path, JsonNode value) {
            add(
                    resolveParent(path, "add operation does not apply: doc is missing path: \"" + path + "\""),
                    path,
                    value,
                    "error in add for path: '" + path + "': ");
        }

        private static void add(JsonNode parent, String path, JsonNode value, String errorPrefix) {
            String key = JsonPointers.lastSegment(path);
            switch (parent) {
                case ObjectNode object -> object.set(key, value);
                case ArrayNode array ->
                    array.insert(
                            key.equals("-")
                                    ? array.size()
                                    : parseIndex(
                                            key,
                                            array.size() + 1,
                                            isNumber(key)
                                                    ? errorPrefix
                                                    : errorPrefix + "value was not a proper array index: '" + key
                                                            + "': "),
                            value);
                default -> throw OperationException.of(errorPrefix);
            }
        }

        private void remove(String path) {
            remove(
                    resolveParent(path, "remove operation does not apply: doc is missing path: \"" + path + "\""),
                    path,
                    "error in remove for path: '" + path + "': ");
        }

        private static void remove(JsonNode parent, String path, String errorPrefix) {
            String key = JsonPointers.lastSegment(path);
            switch (parent) {
                case ObjectNode object when object.has(key) -> object.remove(key);
                case ArrayNode array -> array.remove(parseIndex(key, array.size(), errorPrefix));
                default ->
                    throw OperationException.missingValue(errorPrefix + "Unable to remove nonexistent key: " + key);
            }
        }

        private void replace(String path, JsonNode value) {
            if (path.isEmpty()) {
                if (!value.isContainer()) {
                    throw OperationException.of("replace operation value must be object or array: %!w(<nil>)");
                }
                root = value;
                return;
            }
            String key = JsonPointers.lastSegment(path);
            switch (resolveParent(path, "replace operation does not apply: doc is missing path: " + path)) {
                case ObjectNode object -> object.set(key, value);
                case ArrayNode array ->
                    array.set(
                            parseIndex(
                                    key,
                                    array.size(),
                                    "replace operation does not apply: doc is missing key: " + path + ": "),
                            value);
                default -> throw OperationException.of("replace operation does not apply: " + path);
            }
        }

        private void move(String from, String path) {
            JsonNode source = resolveParent(from, "move operation does not apply: doc is missing from path: " + from);
            String errorPrefix = "error in move for path: '" + JsonPointers.lastSegment(from) + "': ";
            JsonNode moved = valueAt(source, from, errorPrefix);
            remove(source, from, errorPrefix);
            add(
                    resolveParent(path, "move operation does not apply: doc is missing destination path: " + path),
                    path,
                    moved,
                    "error in move for path: '" + path + "': ");
        }

        private void copy(String from, String path) {
            JsonNode source = valueAt(
                    resolveParent(from, "copy operation does not apply: doc is missing from path: " + from),
                    from,
                    "error in copy for from: '" + from + "': ");
            copiedBytes = JsonTrees.estimateSize(source, copiedBytes, MAX_COPIED_BYTES);
            JsonNode into =
                    resolveParent(path, "copy operation does not apply: doc is missing destination path: " + path);
            // As in Go, the copy has sorted keys in the objects that earlier paths have traversed.
            add(
                    into,
                    path,
                    PatchPrinter.withSortedKeys(source, traversedNodes),
                    "error while adding value during copy: ");
        }

        private void test(String path, JsonNode value) {
            JsonNode actual = path.isEmpty()
                    ? root
                    : valueAt(
                            resolveParent(path, "test operation does not apply: is missing path: " + path),
                            path,
                            "error in test for path: '" + path + "': ");
            if (!Json.same(actual, value)) {
                throw new OperationException("testing value " + path + " failed: test failed", true);
            }
        }

        /** Returns the value at the last segment of a path, or null if the member is absent. */
        private static JsonNode valueAt(JsonNode parent, String path, String errorPrefix) {
            JsonNode found = resolveChild(parent, JsonPointers.lastSegment(path), errorPrefix);
            return found == null ? NullNode.getInstance() : found;
        }

        /** Returns the container of the last path segment. */
        private JsonNode resolveParent(String path, String missingMessage) {
            JsonNode at = root;
            for (String part :
                    JsonPointers.parentSegments(path, () -> OperationException.missingValue(missingMessage))) {
                traversedNodes.add(at);
                at = at instanceof ArrayNode array && !isIndex(part, array.size())
                        ? null
                        : resolveChild(at, part, missingMessage);
                if (at == null || !at.isContainer()) {
                    throw OperationException.missingValue(missingMessage);
                }
            }
            traversedNodes.add(at);
            return at;
        }

        private static boolean isIndex(String key, int size) {
            try {
                int index = Integer.parseInt(key);
                return index >= -size && index < size;
            } catch (NumberFormatException e) {
                return false;
            }
        }

        private static @Nullable JsonNode resolveChild(JsonNode parent, String key, String errorPrefix) {
            return switch (parent) {
                case ObjectNode object -> object.get(key);
                case ArrayNode array -> array.get(parseIndex(key, array.size(), errorPrefix));
                default -> throw OperationException.of(errorPrefix);
            };
        }

        private static boolean isNumber(String key) {
            return key.matches("[+-]?[0-9]+");
        }

        private static int parseIndex(String key, int size, String errorPrefix) {
            String reason = isNumber(key)
                    ? "Unable to access invalid index: " + key + ": invalid index referenced"
                    : "strconv.Atoi: parsing " + Json.quote(key) + ": invalid syntax";
            return JsonPointers.parseIndex(key, size, () -> OperationException.of(errorPrefix + reason));
        }
    }
}
