package io.davit.registry.admission.image;

import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether images may run. The API server module implements the webhook call. */
public interface ImagePolicy {

    /** Denies all images, for use when no backend is configured. */
    ImagePolicy MISSING =
            (spec, timeout) -> new Verdict("ImagePolicyWebhook is enabled but has no backend configured", Map.of());

    /**
     * The decision.
     *
     * @param rejection why an image is denied; empty if all are allowed
     * @param auditAnnotations audit annotations for the request
     */
    record Verdict(String rejection, Map<String, String> auditAnnotations) {

        public Verdict {
            auditAnnotations = Map.copyOf(auditAnnotations);
        }
    }

    /**
     * Reviews the images of a pod. May block.
     *
     * @param spec the spec of an ImageReview
     * @param timeout the timeout
     */
    Verdict judge(ObjectNode spec, Duration timeout);
}
