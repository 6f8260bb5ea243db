package io.davit.apiserver.authorization;

import io.davit.apiserver.security.ResponseCache;
import io.davit.apiserver.webhook.ReviewClient;
import io.davit.model.json.Json;
import io.davit.policy.MatchConditionResult;
import io.davit.rbac.Action;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.metrics.Metrics;
import io.davit.registry.rbac.nodes.NodeAuthorizer;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Authorizes requests by sending a {@code SubjectAccessReview} to a webhook.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/webhook/">Webhook Mode</a>
 */
final class WebhookAuthorizer implements ChainedAuthorizer {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookAuthorizer.class);

    private static final int MAX_CACHE_ENTRIES = 8192;

    /** Longer reviews are not cached, because the client controls their size. */
    private static final int MAX_CACHED_REVIEW_LENGTH = 10_000;

    private final String name;
    private final WebhookSettings settings;
    private final ReviewClient client;
    private final ResponseCache<String, AuthorizerResult> cache;

    WebhookAuthorizer(String name, WebhookSettings settings, Clock clock) {
        this.name = name;
        this.settings = settings;
        this.client = new ReviewClient(settings.target(), settings.timeout());
        this.cache = new ResponseCache<>(MAX_CACHE_ENTRIES, clock);
    }

    @Override
    public AuthorizerResult authorize(NodeAuthorizer delegate, User user, Action action) {
        ObjectNode spec = AccessReview.buildSpec(user, action);
        return switch (MatchCondition.evaluateAll(settings.matchConditions(), spec)) {
            case MatchConditionResult.Matched ignored -> sendReview(spec);
            case MatchConditionResult.NotMatched ignored -> new AuthorizerResult.NoOpinion("", "");
            case MatchConditionResult.Failed fail -> onFailure(fail.reason());
        };
    }

    private AuthorizerResult sendReview(ObjectNode spec) {
        String request = Json.text(spec);
        AuthorizerResult response = cache.get(request);
        if (response != null) {
            return response;
        }
        JsonNode status;
        long startTime = System.nanoTime();
        String result = "error";
        try {
            status = client.fetchStatus(AccessReview.build(spec, settings.reviewVersion()));
            result = "success";
        } catch (UncheckedIOException e) {
            return onFailure(String.valueOf(e.getMessage()));
        } finally {
            Metrics.AUTHORIZATION_WEBHOOK_DURATION
                    .withLabels(name, result)
                    .observe(Unit.nanosToSeconds(System.nanoTime() - startTime));
        }
        response = toAuthorizerResult(status);
        if (request.length() < MAX_CACHED_REVIEW_LENGTH) {
            cache.put(
                    request,
                    response,
                    status.path("allowed").asBoolean(false) ? settings.authorizedTtl() : settings.unauthorizedTtl());
        }
        return response;
    }

    private static AuthorizerResult toAuthorizerResult(JsonNode status) {
        boolean allowed = status.path("allowed").asBoolean(false);
        String reason = status.path("reason").asString("");
        if (status.path("denied").asBoolean(false)) {
            String conflictError = allowed ? "webhook subject access review returned both allow and deny response" : "";
            return new AuthorizerResult.FinalDecision(new Decision.Deny(reason, conflictError));
        }
        return allowed
                ? new AuthorizerResult.FinalDecision(new Decision.Allow(reason))
                : new AuthorizerResult.NoOpinion(reason, "");
    }

    private AuthorizerResult onFailure(String reason) {
        LOG.warn("authorization webhook failed name={} reason={}", name, reason);
        return settings.denyOnFailure()
                ? new AuthorizerResult.FinalDecision(new Decision.Deny("", reason))
                : new AuthorizerResult.NoOpinion("", reason);
    }

    @Override
    public Rights resolveRules(NodeAuthorizer delegate, User user, String namespace) {
        return new Rights(List.of(), false, "webhook authorizer does not support user rule resolution");
    }

    @Override
    public void close() {
        client.close();
    }
}
