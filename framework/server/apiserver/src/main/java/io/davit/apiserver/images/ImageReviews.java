package io.davit.apiserver.images;

import io.davit.apiserver.security.ResponseCache;
import io.davit.apiserver.webhook.ReviewClient;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.json.Json;
import io.davit.registry.admission.image.ImagePolicy;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends {@code ImageReview} requests to the image policy backend and caches the results.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#request-payloads">Request
 *     payloads</a>
 */
public final class ImageReviews implements ImagePolicy {

    private static final Logger LOG = LoggerFactory.getLogger(ImageReviews.class);

    private static final int MOST = 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Settings settings;
    private final ReviewClient client;
    private final ResponseCache<String, JsonNode> known;

    /**
     * The configuration of the backend.
     *
     * @param allowed the cache TTL of approvals; zero disables caching
     * @param refused the cache TTL of denials
     * @param allowsFailures whether images are allowed when the backend is unavailable
     */
    public record Settings(WebhookTarget target, Duration allowed, Duration refused, boolean allowsFailures) {}

    public ImageReviews(Settings settings, Clock clock) {
        this.settings = settings;
        this.client = new ReviewClient(settings.target(), PATIENCE);
        this.known = new ResponseCache<>(MOST, clock);
    }

    @Override
    public Verdict judge(ObjectNode spec, Duration patience) {
        String question = Json.text(spec);
        JsonNode status = known.get(question);
        if (status == null) {
            ObjectNode review = Json.object()
                    .put("apiVersion", "imagepolicy.k8s.io/v1alpha1")
                    .put("kind", "ImageReview");
            review.set("spec", spec);
            try {
                status = client.status(review, patience);
            } catch (UncheckedIOException e) {
                return failed(String.valueOf(e.getMessage()));
            }
            known.put(question, status, isAllowed(status) ? settings.allowed() : settings.refused());
        }
        return verdict(status);
    }

    private Verdict failed(String why) {
        LOG.warn("image policy webhook failed allowed={} reason={}", settings.allowsFailures(), why);
        return settings.allowsFailures() ? new Verdict("", Map.of("failed-open", "true")) : new Verdict(why, Map.of());
    }

    private static Verdict verdict(JsonNode status) {
        Map<String, String> notes = new TreeMap<>();
        status.path("auditAnnotations")
                .properties()
                .forEach(each -> notes.put(each.getKey(), each.getValue().asString("")));
        String reason = status.path("reason").asString("");
        String refusal = reason.isEmpty()
                ? "one or more images rejected by webhook backend"
                : "image policy webhook backend denied one or more images: " + reason;
        return new Verdict(isAllowed(status) ? "" : refusal, notes);
    }

    private static boolean isAllowed(JsonNode status) {
        return status.path("allowed").asBoolean(false);
    }
}
