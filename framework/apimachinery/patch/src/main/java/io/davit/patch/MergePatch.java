package io.davit.patch;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.model.json.JsonDocument;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON Merge Patch: maps are merged, null removes a member, and any other value replaces the existing one.
 *
 * <p>It never modifies its input. Unlike the standard, and like kube-apiserver, it also drops null members inside lists
 * that replace a non-map value. A patch that is not a JSON object is a 400.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc7396">RFC 7396</a>
 */
public final class MergePatch {

    private final ObjectNode patch;
    private final List<String> strictDecodingErrors;

    private MergePatch(ObjectNode patch, List<String> strictDecodingErrors) {
        this.patch = patch;
        this.strictDecodingErrors = strictDecodingErrors;
    }

    public static MergePatch parse(byte[] document) {
        JsonDocument parsed = PatchErrors.parseOrThrow(document);
        if (parsed.root().isNull()) {
            throw ApiException.badRequest("Invalid JSON Patch");
        }
        if (!(parsed.root() instanceof ObjectNode patch)) {
            throw PatchErrors.wrongType(parsed.root(), "value of type map[string]interface {}");
        }
        return new MergePatch(
                patch,
                parsed.duplicates().stream()
                        .map(path -> "duplicate field " + Json.quote(path))
                        .toList());
    }

    /** Parses a patch and applies it. */
    public static ObjectNode apply(ObjectNode object, byte[] document) {
        return parse(document).applyTo(object);
    }

    /** Applies a parsed patch, without modifying either argument. */
    public static ObjectNode apply(ObjectNode object, ObjectNode patch) {
        return new MergePatch(patch, List.of()).applyTo(object);
    }

    /**
     * Returns the problems that strict field validation rejects and the default mode warns about, such as {@code
     * duplicate field "spec.replicas"}.
     */
    public List<String> problems() {
        return strictDecodingErrors;
    }

    public ObjectNode applyTo(ObjectNode object) {
        ObjectNode result = object.deepCopy();
        merge(result, patch.deepCopy());
        return result;
    }

    /** Formats the patched object for an error message. */
    public String shown(ObjectNode object) {
        Set<JsonNode> traversedNodes = Collections.newSetFromMap(new IdentityHashMap<>());
        ObjectNode result = object.deepCopy();
        ObjectNode copy = patch.deepCopy();
        collectMergedObjects(result, copy, traversedNodes);
        merge(result, copy);
        return PatchPrinter.toJson(result, traversedNodes);
    }

    private static void collectMergedObjects(ObjectNode target, ObjectNode patch, Set<JsonNode> traversedNodes) {
        traversedNodes.add(target);
        for (Map.Entry<String, JsonNode> member : patch.properties()) {
            JsonNode existing = target.get(member.getKey());
            if (!(existing instanceof ObjectNode targetChild)) {
                PatchPrinter.collectObjects(member.getValue(), traversedNodes);
            } else if (member.getValue() instanceof ObjectNode patchChild) {
                collectMergedObjects(targetChild, patchChild, traversedNodes);
            }
        }
    }

    private static void merge(ObjectNode target, ObjectNode patch) {
        for (Map.Entry<String, JsonNode> member : patch.properties()) {
            JsonNode value = member.getValue();
            if (value.isNull()) {
                target.remove(member.getKey());
            } else if (target.get(member.getKey()) instanceof ObjectNode targetChild) {
                if (value instanceof ObjectNode patchChild) {
                    merge(targetChild, patchChild);
                } else {
                    target.set(member.getKey(), value);
                }
            } else {
                dropNulls(value);
                target.set(member.getKey(), value);
            }
        }
    }

    private static void dropNulls(JsonNode value) {
        if (value instanceof ObjectNode object) {
            object.removeIf(JsonNode::isNull);
            object.forEach(MergePatch::dropNulls);
        } else if (value instanceof ArrayNode array) {
            array.forEach(MergePatch::dropNulls);
        }
    }
}
