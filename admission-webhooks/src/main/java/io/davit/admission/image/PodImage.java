package io.davit.admission.image;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * An image that a pod runs or mounts.
 *
 * @param pointer the JSON Pointer of its field
 */
public record PodImage(String pointer, String image) {

    private static final List<Field> FIELDS = List.of(
            new Field("containers", "container", "image"),
            new Field("initContainers", "container", "image"),
            new Field("ephemeralContainers", "container", "image"),
            new Field("volumes", "volume", "image/reference"));

    /**
     * Where a pod's spec names images.
     *
     * @param noun what an element of the list is called
     * @param path the path from an element to its image
     */
    private record Field(String list, String noun, String path) {

        String toCel(String spec) {
            String image = "e.?" + path.replace("/", ".?");
            return "%s.?%s.orValue([]).filter(e, %3$s.hasValue()).map(e, {'source': '%4$s ' + string(e.name), 'image': string(%3$s.value())})"
                    .formatted(spec, list, image, noun);
        }
    }

    public static List<PodImage> findAll(JsonNode pod) {
        List<PodImage> images = new ArrayList<>();
        for (Field field : FIELDS) {
            for (int i = 0; i < pod.path("spec").path(field.list()).size(); i++) {
                String pointer = "/spec/" + field.list() + "/" + i + "/" + field.path();
                String image = pod.at(pointer).asString("");
                if (!image.isBlank()) {
                    images.add(new PodImage(pointer, image));
                }
            }
        }
        return images;
    }

    /**
     * Returns {@link #findAll} as a CEL expression. Each element has an {@code image}, and a {@code source} such as {@code
     * container web}.
     *
     * @param spec the expression for the pod's spec
     */
    public static String findAllExpression(String spec) {
        return FIELDS.stream().map(field -> field.toCel(spec)).collect(Collectors.joining(" + "));
    }

    public boolean hasDigest() {
        return image.contains("@");
    }

    /** Returns the digest to which this tag is pinned among other images, preferably in the same field. */
    public Optional<String> findPinnedDigest(List<PodImage> others) {
        return others.stream()
                .filter(each -> each.image.startsWith(image + "@"))
                .max(Comparator.comparing(each -> each.pointer.equals(pointer)))
                .map(each -> each.image.substring(image.length() + 1));
    }
}
