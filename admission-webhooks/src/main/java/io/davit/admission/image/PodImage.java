package io.davit.admission.image;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An image that a pod runs or mounts.
 *
 * @param pointer the JSON Pointer of its field
 */
public record PodImage(String pointer, String image) {

    public static List<PodImage> findAll(JsonNode pod) {
        List<PodImage> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers", "volumes")) {
            for (int i = 0; i < pod.path("spec").path(list).size(); i++) {
                String pointer = "/spec/" + list + "/" + i + (list.equals("volumes") ? "/image/reference" : "/image");
                String image = pod.at(pointer).asString("");
                if (!image.isBlank()) {
                    images.add(new PodImage(pointer, image));
                }
            }
        }
        return images;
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
