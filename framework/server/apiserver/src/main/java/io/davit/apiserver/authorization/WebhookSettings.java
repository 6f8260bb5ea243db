package io.davit.apiserver.authorization;

import io.davit.apiserver.webhook.WebhookTarget;
import java.time.Duration;
import java.util.List;

/**
 * How another server is asked who may do what.
 *
 * @param version of {@code authorization.k8s.io} that it speaks
 * @param timeout how long it may take to answer
 * @param allowed how long it is remembered that somebody may do something; zero for not at all
 * @param refused the same where she may not
 * @param deniesFailures whether a request is refused when the server cannot be asked, rather than left to the next authorizer
 * @param conditions which must all hold for it to be asked
 */
record WebhookSettings(
        WebhookTarget target,
        String version,
        Duration timeout,
        Duration allowed,
        Duration refused,
        boolean deniesFailures,
        List<MatchCondition> conditions) {

    WebhookSettings {
        conditions = List.copyOf(conditions);
    }
}
