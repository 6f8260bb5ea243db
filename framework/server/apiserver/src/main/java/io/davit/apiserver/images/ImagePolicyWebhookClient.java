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
public final class ImagePolicyWebhookClient implements ImagePolicy {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePolicyWebhookClient.class);

    private static final int MAX_CACHE_ENTRIES = 1024;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private final Settings settings;
    private final ReviewClient client;
    private final ResponseCache<String, JsonNode> cache;

    /**
     * The configuration of the backend.
     *
     * @param allowTtl the cache TTL of approvals; zero disables caching
     * @param denyTtl the cache TTL of denials
     * @param defaultAllow whether images are allowed when the backend is unavailable
     */
    public record Settings(WebhookTarget target, Duration allowTtl, Duration denyTtl, boolean defaultAllow) {}

    public ImagePolicyWebhookClient(Settings settings, Clock clock) {
        this.settings = settings;
        this.client = new ReviewClient(settings.target(), REQUEST_TIMEOUT);
        this.cache = new ResponseCache<>(MAX_CACHE_ENTRIES, clock);
    }

    @Override
    public Verdict judge(ObjectNode spec, Duration timeout) {
        String request = Json.text(spec);
        JsonNode status = cache.get(request);
        if (status == null) {
            ObjectNode review = Json.object()
                    .put("apiVersion", "imagepolicy.k8s.io/v1alpha1")
                    .put("kind", "ImageReview");
            review.set("spec", spec);
            try {
                status = client.fetchStatus(review, timeout);
            } catch (UncheckedIOException e) {
                return onFailure(String.valueOf(e.getMessage()));
            }
            cache.put(request, status, isAllowed(status) ? settings.allowTtl() : settings.denyTtl());
        }
        return toVerdict(status);
    }

    private Verdict onFailure(String reason) {
        LOG.warn("image policy webhook failed allowed={} reason={}", settings.defaultAllow(), reason);
        return settings.defaultAllow() ? new Verdict("", Map.of("failed-open", "true")) : new Verdict(reason, Map.of());
    }

    private static Verdict toVerdict(JsonNode status) {
        Map<String, String> auditAnnotations = new TreeMap<>();
        status.path("auditAnnotations")
                .properties()
                .forEach(each ->
                        auditAnnotations.put(each.getKey(), each.getValue().asString("")));
        String reason = status.path("reason").asString("");
        String rejection = reason.isEmpty()
                ? "one or more images rejected by webhook backend"
                : "image policy webhook backend denied one or more images: " + reason;
        return new Verdict(isAllowed(status) ? "" : rejection, auditAnnotations);
    }

    private static boolean isAllowed(JsonNode status) {
        return status.path("allowed").asBoolean(false);
    }
}
