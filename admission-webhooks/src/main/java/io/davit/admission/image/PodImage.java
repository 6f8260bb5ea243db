package io.davit.admission.image;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * An image that a pod runs or mounts.
 *
 * @param pointer the JSON Pointer of its field
 */
public record PodImage(String pointer, String image) {

    static List<PodImage> findAll(JsonNode pod) {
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
}
