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

    private static final int MOST = 8192;

    /** Longer reviews are not cached, because the client controls their size. */
    private static final int LONGEST = 10_000;

    private final String name;
    private final WebhookSettings settings;
    private final ReviewClient client;
    private final ResponseCache<String, Opinion> known;

    WebhookAuthorizer(String name, WebhookSettings settings, Clock clock) {
        this.name = name;
        this.settings = settings;
        this.client = new ReviewClient(settings.target(), settings.timeout());
        this.known = new ResponseCache<>(MOST, clock);
    }

    @Override
    public Opinion opinion(NodeAuthorizer usual, User user, Action action) {
        ObjectNode spec = AccessReview.spec(user, action);
        return switch (MatchCondition.all(settings.conditions(), spec)) {
            case MatchConditionResult.Hold ignored -> answer(spec);
            case MatchConditionResult.DoNotHold ignored -> new Opinion.None("", "");
            case MatchConditionResult.Fail fail -> failed(fail.why());
        };
    }

    private Opinion answer(ObjectNode spec) {
        String question = Json.text(spec);
        Opinion answer = known.get(question);
        if (answer != null) {
            return answer;
        }
        JsonNode status;
        long began = System.nanoTime();
        String result = "error";
        try {
            status = client.status(AccessReview.of(spec, settings.version()));
            result = "success";
        } catch (UncheckedIOException e) {
            return failed(String.valueOf(e.getMessage()));
        } finally {
            Metrics.AUTHORIZATION_WEBHOOK_DURATION.with(name, result).add(System.nanoTime() - began);
        }
        answer = read(status);
        if (question.length() < LONGEST) {
            known.put(
                    question,
                    answer,
                    status.path("allowed").asBoolean(false) ? settings.allowed() : settings.refused());
        }
        return answer;
    }

    private static Opinion read(JsonNode status) {
        boolean allowed = status.path("allowed").asBoolean(false);
        String reason = status.path("reason").asString("");
        if (status.path("denied").asBoolean(false)) {
            String both = allowed ? "webhook subject access review returned both allow and deny response" : "";
            return new Opinion.Decided(new Decision.Deny(reason, both));
        }
        return allowed ? new Opinion.Decided(new Decision.Allow(reason)) : new Opinion.None(reason, "");
    }

    private Opinion failed(String why) {
        LOG.warn("authorization webhook failed name={} reason={}", name, why);
        return settings.deniesFailures() ? new Opinion.Decided(new Decision.Deny("", why)) : new Opinion.None("", why);
    }

    @Override
    public Rights rights(NodeAuthorizer usual, User user, String namespace) {
        return new Rights(List.of(), false, "webhook authorizer does not support user rule resolution");
    }

    @Override
    public void close() {
        client.close();
    }
}
