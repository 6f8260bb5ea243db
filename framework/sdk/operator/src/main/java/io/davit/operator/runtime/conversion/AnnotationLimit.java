package io.davit.operator.runtime.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.PackedAnnotations;
import io.davit.operator.runtime.api.UnconvertedValue;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Keeps the annotations of a converted resource within the API server's limit, because one that exceeds it fails every
 * list and watch of its kind. Values that do not fit become one {@linkplain PackedAnnotations pack} for each field of
 * the spec.
 *
 * <p>A server-side apply converts the resource with and without the fields that it removes, and keeps only the
 * annotations and labels that both results have. The smaller result therefore has an empty one for each place where the
 * larger one could have its values.
 */
final class AnnotationLimit {

    static final int MAX_BYTES = 256 * 1024;

    /** Leaves space for the annotations that the clients of this version add. */
    private static final int BUDGET_BYTES = MAX_BYTES - 32 * 1024;

    private AnnotationLimit() {}

    /**
     * Returns whether this may be such a conversion. The API server converts to and from storage without a resource
     * version, and only a manager that has applied before can remove fields.
     */
    private static boolean mayBeMerged(JsonNode converted) {
        JsonNode metadata = converted.path("metadata");
        String version = converted.path("apiVersion").asText();
        return metadata.has("resourceVersion")
                && (!metadata.has("managedFields")
                        || AppliedFields.of(converted)
                                .anyMatch(applied -> !applied.apiVersion().equals(version)));
    }

    /** Returns whether the labels of a pack were written during the current request. Storing them changes the version. */
    static boolean wasPackedForMerge(JsonNode resource, String pack) {
        return resource.path("metadata").has("resourceVersion")
                && resource.at("/metadata/labels").path(pack).asText().endsWith(stampOf(resource));
    }

    private static String stampOf(JsonNode resource) {
        return "." + Long.toHexString(Digest.compute(resource.at("/metadata/resourceVersion")));
    }

    /**
     * Changes the metadata in place.
     *
     * @param lacksAppliedFields tells the smaller result of a merge from a complete resource, such as that of a dry run
     */
    static void enforce(ObjectNode resource, BooleanSupplier lacksAppliedFields) {
        ObjectNode annotations = JsonTrees.annotations(resource);
        boolean merging = mayBeMerged(resource);
        if (!merging && sizeOf(annotations) <= BUDGET_BYTES) {
            return;
        }
        Map<String, SortedMap<String, String>> packs = new TreeMap<>();
        ObjectNode placeholders = annotations.objectNode();
        annotations.forEachEntry((name, value) -> {
            if (PackedAnnotations.canHold(name)) {
                String version = name.substring(0, name.indexOf('.'));
                Optional<PreservedValue> preserved = PreservedValue.parse(value.asText());
                String pack = preserved.map(each -> each.packName(version)).orElse(PackedAnnotations.PREFIX + "other");
                packs.computeIfAbsent(
                                name.equals(UnconvertedValue.ANNOTATION) ? PackedAnnotations.FAILURES : pack,
                                any -> new TreeMap<>())
                        .put(name, value.asText());
                preserved.ifPresent(each -> each.lostParentNames(version).forEach(it -> placeholders.put(it, "")));
            }
        });
        if (packs.isEmpty()) {
            return;
        }
        boolean pruned =
                merging && (!resource.path("metadata").has("managedFields") || lacksAppliedFields.getAsBoolean());
        ObjectNode labels = resource.withObjectProperty("metadata").withObjectProperty("labels");
        labels.remove(packs.keySet()); // what remains of damaged packs gives way to the values that were written since
        annotations.remove(packs.keySet());
        packs.keySet().forEach(name -> placeholders.put(name, ""));
        if (sizeOf(annotations) + sizeOf(placeholders) > BUDGET_BYTES) {
            pack(packs, annotations, labels);
            placeholders.retain(packs.keySet());
        }
        if (merging) {
            packs.keySet().stream()
                    .filter(labels::has)
                    .forEach(name -> labels.put(name, labels.get(name).asText() + stampOf(resource)));
        }
        if (pruned) {
            packs.keySet().forEach(name -> labels.putIfAbsent(name, labels.textNode("")));
            if (sizeOf(annotations) + sizeOf(placeholders) <= MAX_BYTES) {
                placeholders.forEachEntry(annotations::putIfAbsent);
            }
        }
        if (labels.isEmpty()) {
            resource.withObjectProperty("metadata").remove("labels");
        }
        JsonTrees.setAnnotations(resource, annotations);
    }

    /** The annotations receive the failures as they are, for users to read, and then the smallest packs. */
    private static void pack(Map<String, SortedMap<String, String>> packs, ObjectNode annotations, ObjectNode labels) {
        JsonNode failures = annotations.path(UnconvertedValue.ANNOTATION);
        Map<String, String> encoded = new HashMap<>();
        packs.forEach((name, content) -> {
            annotations.remove(content.keySet());
            encoded.put(name, PackedAnnotations.encode(content));
        });
        long free = BUDGET_BYTES
                - sizeOf(annotations)
                - packs.keySet().stream().mapToLong(String::length).sum();
        if (!failures.isMissingNode() && sizeOf(UnconvertedValue.ANNOTATION + failures.asText()) <= free) {
            free -= sizeOf(UnconvertedValue.ANNOTATION + failures.asText());
            annotations.set(UnconvertedValue.ANNOTATION, failures);
            encoded.remove(PackedAnnotations.FAILURES);
        }
        Comparator<Map.Entry<String, String>> bySize =
                Comparator.comparingInt(each -> each.getValue().length());
        for (var each : encoded.entrySet().stream()
                .sorted(bySize.thenComparing(Map.Entry::getKey))
                .toList()) {
            free -= each.getValue().length();
            if (free >= 0) {
                annotations.put(each.getKey(), each.getValue());
            } else {
                PackedAnnotations.addToLabels(labels, each.getKey(), each.getValue());
            }
        }
    }

    static long sizeOf(ObjectNode annotations) {
        return annotations
                .propertyStream()
                .mapToLong(
                        each -> sizeOf(each.getKey()) + sizeOf(each.getValue().asText()))
                .sum();
    }

    private static long sizeOf(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
