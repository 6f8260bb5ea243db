package io.davit.kubelet.fields;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the fields of an object that the built-in node or its provisioner would not apply. It allows only what
 * {@code supported-fields.yaml} lists, so a field that a later API server adds is never ignored.
 */
public final class SupportedFields {

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    /** By the name of the type, which is the same in the OpenAPI and in fabric8's model. */
    static final Map<String, TypeSupport> TYPES = load();

    /** An entry of {@code supported-fields.yaml}, which explains the components. */
    record TypeSupport(
            Set<String> applied,
            Map<String, String> nested,
            Map<String, Set<String>> values,
            Set<String> harmless,
            Set<String> refused) {

        TypeSupport {
            applied = Objects.requireNonNullElse(applied, Set.of());
            nested = Objects.requireNonNullElse(nested, Map.of());
            values = Objects.requireNonNullElse(values, Map.of());
            harmless = Objects.requireNonNullElse(harmless, Set.of());
            refused = Objects.requireNonNullElse(refused, Set.of());
        }
    }

    private SupportedFields() {}

    private static Map<String, TypeSupport> load() {
        try (InputStream in = SupportedFields.class.getResourceAsStream("supported-fields.yaml")) {
            return SERIALIZATION.unmarshal(in, new TypeReference<Map<String, TypeSupport>>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the paths of the unsupported fields that are set. A path is followed by the value if other values are
     * supported.
     *
     * @param path the path of the object itself, such as {@code spec}; empty for a whole resource
     */
    public static List<String> findUnsupported(String path, KubernetesResource object) {
        List<String> found = new ArrayList<>();
        collect(
                path,
                SERIALIZATION.convertValue(object, JsonNode.class),
                object.getClass().getSimpleName(),
                found);
        return found;
    }

    private static void collect(String path, JsonNode node, String typeName, List<String> found) {
        if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(path + "[" + i + "]", node.get(i), typeName, found);
            }
            return;
        }
        TypeSupport type = Objects.requireNonNull(TYPES.get(typeName), typeName);
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String name = field.getKey();
            JsonNode value = field.getValue();
            if (isUnset(value)
                    || type.applied().contains(name)
                    || type.harmless().contains(name)) {
                continue;
            }
            String fieldPath = path.isEmpty() ? name : path + "." + name;
            String nestedType = type.nested().get(name);
            Set<String> values = type.values().get(name);
            if (nestedType != null) {
                collect(fieldPath, value, nestedType, found);
            } else if (values == null) {
                found.add(fieldPath);
            } else if (!values.contains(value.asText())) {
                found.add(fieldPath + "=" + value.asText());
            }
        }
    }

    private static boolean isUnset(JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : value.isNull() || value.asText().isEmpty();
    }
}
