package io.davit.patch.managed;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.Values;
import io.davit.patch.typed.Comparison;
import io.davit.patch.typed.Typed;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and updates the annotation {@code kubectl.kubernetes.io/last-applied-configuration}, so that users can switch between client-side and
 * server-side apply.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#upgrading-from-client-side-apply-to-server-side-apply">Upgrading from client-side apply</a>
 */
final class LastAppliedConfiguration {

    private static final String LAST_APPLIED_ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String KUBECTL_MANAGER = "kubectl";
    private static final int MAX_ANNOTATION_BYTES = 256 * 1024;

    private LastAppliedConfiguration() {}

    /**
     * Returns the fields whose live values equal those in the annotation, which kubectl may take over without a
     * conflict. Empty for other managers.
     */
    static FieldSet fieldsKubectlMayTakeOver(Typed live, Manager applier) {
        String annotation = readAnnotation(live.object());
        if (!applier.name().equals(KUBECTL_MANAGER) || annotation.isEmpty()) {
            return new FieldSet();
        }
        JsonNode configuration;
        try {
            configuration = Json.parse(annotation);
        } catch (ApiException e) {
            return new FieldSet();
        }
        if (!(configuration instanceof ObjectNode object)
                || !object.path("apiVersion").asString("").equals(live.apiVersion())) {
            return new FieldSet();
        }
        Typed applied = new Typed(object, live.type(), live.apiVersion());
        if (!applied.complaints().isEmpty()) {
            return new FieldSet();
        }
        Comparison since = applied.compare(live);
        return applied.fields().difference(since.written()).difference(since.removed());
    }

    /**
     * Updates an existing annotation with the configuration that kubectl applies, or removes it if it would be too
     * long.
     */
    static void updateAnnotation(ObjectNode object, ObjectNode applied, Manager applier) {
        if (!applier.name().equals(KUBECTL_MANAGER) || readAnnotation(object).isEmpty()) {
            return;
        }
        ObjectNode configuration = applied.deepCopy();
        if (configuration.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(LAST_APPLIED_ANNOTATION);
        }
        if (object.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.put(LAST_APPLIED_ANNOTATION, Values.text(withSortedKeys(configuration)) + "\n");
            if (sizeInBytes(annotations) > MAX_ANNOTATION_BYTES) {
                annotations.remove(LAST_APPLIED_ANNOTATION);
            }
        }
    }

    private static String readAnnotation(ObjectNode object) {
        return object.path("metadata")
                .path("annotations")
                .path(LAST_APPLIED_ANNOTATION)
                .asString("");
    }

    private static int sizeInBytes(ObjectNode annotations) {
        int size = 0;
        for (var annotation : annotations.properties()) {
            size += annotation.getKey().getBytes(StandardCharsets.UTF_8).length;
            size += annotation.getValue().asString("").getBytes(StandardCharsets.UTF_8).length;
        }
        return size;
    }

    private static JsonNode withSortedKeys(JsonNode value) {
        if (value instanceof ObjectNode map) {
            TreeMap<String, JsonNode> members = new TreeMap<>();
            map.properties().forEach(member -> members.put(member.getKey(), withSortedKeys(member.getValue())));
            ObjectNode result = Json.object();
            members.forEach(result::set);
            return result;
        }
        if (value instanceof ArrayNode list) {
            ArrayNode result = Json.array();
            list.forEach(item -> result.add(withSortedKeys(item)));
            return result;
        }
        return value;
    }
}
