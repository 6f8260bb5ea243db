package io.davit.registry.admission;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks that a mirror pod, which represents a static pod, references no forbidden objects. */
final class MirrorPods {

    private MirrorPods() {}

    static void validate(Attributes attributes, JsonNode spec) {
        if (!spec.path("serviceAccountName").asString("").isEmpty()) {
            throw attributes.forbidden("a mirror pod may not reference service accounts");
        }
        if (SecretReference.findInPodSpec(spec).findAny().isPresent()
                || !spec.path("imagePullSecrets").isEmpty()) {
            throw attributes.forbidden("a mirror pod may not reference secrets");
        }
        boolean projectsToken = spec.path("volumes")
                .valueStream()
                .flatMap(volume -> volume.path("projected").path("sources").valueStream())
                .anyMatch(source -> source.has("serviceAccountToken"));
        if (projectsToken) {
            throw attributes.forbidden("a mirror pod may not use ServiceAccountToken volume projections");
        }
        for (String field : List.of("containers", "initContainers")) {
            boolean configMap = spec.path(field)
                    .valueStream()
                    .anyMatch(container ->
                            !container.findValues("configMapKeyRef").isEmpty()
                                    || !container.findValues("configMapRef").isEmpty());
            if (configMap) {
                throw attributes.forbidden("a mirror pod may not reference configmaps");
            }
        }
    }
}
