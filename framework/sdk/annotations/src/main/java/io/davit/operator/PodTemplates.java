package io.davit.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lets the users of an operator customize its pods. */
public final class PodTemplates {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    /** The {@code patchMergeKey} of each list in a pod template that has one. */
    private static final Map<String, String> MERGE_KEYS = Map.ofEntries(
            Map.entry("containers", "name"),
            Map.entry("initContainers", "name"),
            Map.entry("volumes", "name"),
            Map.entry("env", "name"),
            Map.entry("imagePullSecrets", "name"),
            Map.entry("resourceClaims", "name"),
            Map.entry("schedulingGates", "name"),
            Map.entry("ports", "containerPort"),
            Map.entry("volumeMounts", "mountPath"),
            Map.entry("volumeDevices", "devicePath"),
            Map.entry("hostAliases", "ip"),
            Map.entry("topologySpreadConstraints", "topologyKey"));

    /** Lists whose items have mutually exclusive fields, such as {@code value} and {@code valueFrom}. */
    private static final Set<String> LISTS_WITH_ATOMIC_ITEMS = Set.of("env", "volumes", "resourceClaims");

    /** A probe or a lifecycle hook has exactly one of these. */
    private static final List<String> PROBE_AND_HOOK_HANDLER_FIELDS =
            List.of("exec", "httpGet", "tcpSocket", "grpc", "sleep");

    private PodTemplates() {}

    /**
     * Returns a copy of the operator's template with the user's overrides, merged like a strategic merge patch.
     * Containers, ports and volume mounts are merged by their keys, environment variables and volumes are replaced by
     * name, and lists without a key are replaced. The operator's labels win, because selectors depend on them.
     * A new init container runs last, unless the user lists it before one of the operator's.
     */
    public static PodTemplateSpec merge(PodTemplateSpec template, @Nullable PodTemplateSpec overrides) {
        ObjectNode merged = SERIALIZATION.convertValue(template, ObjectNode.class);
        if (overrides != null) {
            JsonNode labels = merged.at("/metadata/labels").deepCopy();
            merge(merged, SERIALIZATION.convertValue(overrides, ObjectNode.class));
            if (labels instanceof ObjectNode existing) {
                merged.withObjectProperty("metadata")
                        .withObjectProperty("labels")
                        .setAll(existing);
            }
        }
        return SERIALIZATION.convertValue(merged, PodTemplateSpec.class);
    }

    private static void merge(ObjectNode target, ObjectNode overrides) {
        if (PROBE_AND_HOOK_HANDLER_FIELDS.stream()
                .anyMatch(name -> overrides.path(name).isObject())) {
            PROBE_AND_HOOK_HANDLER_FIELDS.stream()
                    .filter(name -> !overrides.has(name))
                    .forEach(target::remove);
        }
        for (Map.Entry<String, JsonNode> field : overrides.properties()) {
            String name = field.getKey();
            JsonNode existing = target.path(name);
            if (existing instanceof ObjectNode object && field.getValue() instanceof ObjectNode other) {
                merge(object, other);
            } else if (existing instanceof ArrayNode items && MERGE_KEYS.get(name) instanceof String key) {
                if (name.equals("initContainers")) {
                    insertBeforeListedItems(items, field.getValue());
                }
                field.getValue().forEach(item -> merge(items, item, key, LISTS_WITH_ATOMIC_ITEMS.contains(name)));
            } else {
                target.set(name, field.getValue());
            }
        }
    }

    private static void merge(ArrayNode items, JsonNode item, String key, boolean atomic) {
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i).path(key).equals(item.path(key))) {
                if (!atomic && items.get(i) instanceof ObjectNode existing && item instanceof ObjectNode overrides) {
                    merge(existing, overrides);
                } else {
                    items.set(i, item);
                }
                return;
            }
        }
        items.add(item);
    }

    /** Inserts each new item before the next existing one that the overrides list. */
    private static void insertBeforeListedItems(ArrayNode items, JsonNode overrides) {
        List<JsonNode> added = new ArrayList<>();
        for (JsonNode item : overrides) {
            int index =
                    items.valueStream().map(each -> each.path("name")).toList().indexOf(item.path("name"));
            if (index < 0) {
                added.add(item.deepCopy());
            } else {
                added.reversed().forEach(each -> items.insert(index, each));
                added.clear();
            }
        }
    }
}
