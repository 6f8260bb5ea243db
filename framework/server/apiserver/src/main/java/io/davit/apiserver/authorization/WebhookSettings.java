package io.davit.apiserver.authorization;

import io.davit.apiserver.webhook.WebhookTarget;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of an authorization webhook.
 *
 * @param reviewVersion the version of {@code authorization.k8s.io} that it accepts
 * @param timeout the timeout of a call
 * @param authorizedTtl the cache TTL of allowed decisions; zero disables caching
 * @param unauthorizedTtl the cache TTL of all other decisions
 * @param denyOnFailure whether a failed call denies the request instead of deferring to the next authorizer
 * @param matchConditions the match conditions, which must all be true for the webhook to be called
 */
record WebhookSettings(
        WebhookTarget target,
        String reviewVersion,
        Duration timeout,
        Duration authorizedTtl,
        Duration unauthorizedTtl,
        boolean denyOnFailure,
        List<MatchCondition> matchConditions) {

    WebhookSettings {
        matchConditions = List.copyOf(matchConditions);
    }
}
