package io.davit.e2e.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a manifest with the result of its server-side apply, as a GitOps tool does: each field must be stored as
 * written, and an atomic list must not gain any.
 */
final class ManifestDiff {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private ManifestDiff() {}

    /** @param stored has the manifest's field manager as its first */
    static List<String> between(JsonNode manifest, JsonNode stored) {
        ObjectNode written = manifest.<ObjectNode>deepCopy().without(List.of("stringData", "status"));
        if (manifest.path("apiVersion").asText().equals("apps/v1")) {
            removeZeroValues(written);
        }
        String name = manifest.path("kind").asText() + "/"
                + manifest.at("/metadata/name").asText() + " ";
        return compare(name, written, stored, stored.at("/metadata/managedFields/0/fieldsV1"))
                .toList();
    }

    /** The tools read built-in workloads into Kubernetes' Go types, which omit these values. */
    private static void removeZeroValues(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.removeIf(value -> value.equals(BooleanNode.FALSE) || "".equals(value.textValue()));
        }
        node.forEach(ManifestDiff::removeZeroValues);
    }

    private static Stream<String> compare(String path, JsonNode written, JsonNode stored, JsonNode managedFields) {
        if (written.isObject()) {
            return written.propertyStream()
                    .flatMap(field -> compare(
                            path + "." + field.getKey(),
                            field.getValue(),
                            stored.path(field.getKey()),
                            managedFields.path("f:" + field.getKey())));
        }
        if (written.isArray() && written.size() == stored.size()) {
            return IntStream.range(0, written.size()).boxed().flatMap(i -> {
                String item = path + "[" + i + "]";
                Stream<String> changed =
                        compare(item, written.get(i), stored.get(i), fieldsOfItem(managedFields, stored.get(i)));
                boolean atomic = managedFields.isObject() && managedFields.isEmpty();
                return atomic ? Stream.concat(changed, findAdditions(item, written.get(i), stored.get(i))) : changed;
            });
        }
        return written.equals(stored) || written.isNull()
                ? Stream.empty()
                : Stream.of("%s: %s is stored as '%s'".formatted(path, written, stored));
    }

    private static Stream<String> findAdditions(String path, JsonNode written, JsonNode stored) {
        if (written.isMissingNode()) {
            return Stream.of(path + ": an atomic list gains " + stored);
        }
        return stored.isArray()
                ? IntStream.range(0, stored.size())
                        .boxed()
                        .flatMap(i -> findAdditions(path + "[" + i + "]", written.path(i), stored.get(i)))
                : stored.propertyStream()
                        .flatMap(field -> findAdditions(
                                path + "." + field.getKey(), written.path(field.getKey()), field.getValue()));
    }

    private static JsonNode fieldsOfItem(JsonNode managedFields, JsonNode item) {
        return managedFields
                .propertyStream()
                .filter(entry -> entry.getKey().startsWith("k:"))
                .filter(entry -> item.properties()
                        .containsAll(JSON.unmarshal(entry.getKey().substring(2), JsonNode.class)
                                .properties()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
