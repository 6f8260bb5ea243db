package io.davit.registry.admission.podsecurity;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Decides whether a pod update must be evaluated, so that an existing pod can still be labeled. */
public final class PodUpdate {

    private PodUpdate() {}

    /** Whether a container is new or has another image. */
    public static boolean isSignificant(EvaluatedPod pod, EvaluatedPod old) {
        return imagesDiffer(pod, old, "initContainers")
                || imagesDiffer(pod, old, "containers")
                || hasNewOrChangedImage(
                        pod.spec().path("ephemeralContainers"), old.spec().path("ephemeralContainers"));
    }

    private static boolean imagesDiffer(EvaluatedPod pod, EvaluatedPod old, String field) {
        return !images(pod.spec().path(field)).equals(images(old.spec().path(field)));
    }

    private static List<String> images(JsonNode containers) {
        return containers.valueStream().map(PodUpdate::image).toList();
    }

    private static boolean hasNewOrChangedImage(JsonNode containers, JsonNode old) {
        return containers
                .valueStream()
                .anyMatch(container -> old.valueStream()
                        .filter(before -> EvaluatedPod.nameOf(before).equals(EvaluatedPod.nameOf(container)))
                        .findFirst()
                        .map(before -> !image(before).equals(image(container)))
                        .orElse(true));
    }

    private static String image(JsonNode container) {
        return container.path("image").asString("");
    }
}
