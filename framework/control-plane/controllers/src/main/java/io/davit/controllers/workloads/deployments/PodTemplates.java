package io.davit.controllers.workloads.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

/** Compares and hashes the pod templates that distinguish a Deployment's ReplicaSets. */
final class PodTemplates {

    static final String HASH_LABEL = "pod-template-hash";

    private static final String HASH_ALPHABET = "456789bcdf";
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private PodTemplates() {}

    /** Returns whether two templates are equal, ignoring the {@code pod-template-hash} label. */
    static boolean equalIgnoreHash(PodTemplateSpec one, PodTemplateSpec other) {
        return withoutHash(one).equals(withoutHash(other));
    }

    private static PodTemplateSpec withoutHash(PodTemplateSpec template) {
        return new PodTemplateSpecBuilder(template)
                .editOrNewMetadata()
                .removeFromLabels(HASH_LABEL)
                .endMetadata()
                .build();
    }

    /** Returns the hash of a template, encoded with characters that cannot form words. */
    static String hash(JsonNode template, int collisions) {
        StringBuilder text = new StringBuilder();
        writeCanonical(template, text);
        if (collisions > 0) {
            text.append(collisions);
        }
        int hash = FNV_OFFSET;
        for (byte each : text.toString().getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (each & 0xff)) * FNV_PRIME;
        }
        StringBuilder name = new StringBuilder();
        Integer.toUnsignedString(hash).chars().forEach(digit -> name.append(HASH_ALPHABET.charAt(digit - '0')));
        return name.toString();
    }

    /** Writes a canonical form that does not depend on field order. */
    private static void writeCanonical(JsonNode node, StringBuilder text) {
        if (node.isObject()) {
            TreeMap<String, JsonNode> fields = new TreeMap<>();
            node.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
            fields.forEach((name, value) -> {
                text.append(name).append('{');
                writeCanonical(value, text);
                text.append('}');
            });
        } else if (node.isArray()) {
            node.forEach(element -> {
                writeCanonical(element, text);
                text.append(',');
            });
        } else {
            text.append(node);
        }
    }
}
