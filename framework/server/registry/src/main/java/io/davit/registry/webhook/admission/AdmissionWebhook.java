package io.davit.registry.webhook.admission;

import io.davit.policy.WebhookMatcher;
import io.davit.registry.webhook.WebhookEndpoint;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One webhook of a configuration.
 *
 * @param ignoresFailures whether the failure policy is {@code Ignore}
 * @param reinvokeIfNeeded whether the reinvocation policy is {@code IfNeeded}
 * @param reviewVersion the AdmissionReview version that it accepts
 */
record AdmissionWebhook(
        String configurationName,
        String name,
        WebhookEndpoint endpoint,
        WebhookMatcher match,
        boolean ignoresFailures,
        boolean reinvokeIfNeeded,
        Duration timeout,
        String reviewVersion) {

    private static final List<String> SUPPORTED_REVIEW_VERSIONS = List.of("v1", "v1beta1");
    private static final int DEFAULT_TIMEOUT_SECONDS = 10;

    static AdmissionWebhook of(String configuration, JsonNode webhook) {
        return new AdmissionWebhook(
                configuration,
                webhook.path("name").asString(""),
                WebhookEndpoint.fromClientConfig(webhook.path("clientConfig")),
                WebhookMatcher.of(webhook),
                webhook.path("failurePolicy").asString("").equals("Ignore"),
                webhook.path("reinvocationPolicy").asString("").equals("IfNeeded"),
                Duration.ofSeconds(webhook.path("timeoutSeconds").asInt(DEFAULT_TIMEOUT_SECONDS)),
                webhook.path("admissionReviewVersions")
                        .valueStream()
                        .map(version -> version.asString(""))
                        .filter(SUPPORTED_REVIEW_VERSIONS::contains)
                        .findFirst()
                        .orElse(SUPPORTED_REVIEW_VERSIONS.getFirst()));
    }
}
