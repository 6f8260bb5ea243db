package io.davit.registry.admission.image;

import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Says whether images may run. Asking another server is the business of the HTTP side. */
public interface ImagePolicy {

    /** Where nobody has said whom to ask, nothing may run. */
    ImagePolicy MISSING = (spec, patience) ->
            new Verdict("ImagePolicyWebhook has no settings: it does not know whom to ask", Map.of());

    /**
     * The answer.
     *
     * @param refusal why one of the images may not run; empty when all may
     * @param notes for the audit event of the request
     */
    record Verdict(String refusal, Map<String, String> notes) {

        public Verdict {
            notes = Map.copyOf(notes);
        }
    }

    /**
     * Asked on a thread that may wait.
     *
     * @param spec of an ImageReview
     * @param patience how long the answer may take
     */
    Verdict judge(ObjectNode spec, Duration patience);
}
