package io.davit.webhook.registration;

import io.davit.webhook.review.ReviewEndpoint;

/** The URL paths of the webhooks. Admission paths end with the webhook's name. */
public final class WebhookPaths {

    public static final String MUTATE_PATH_PREFIX = "/defaults/";
    public static final String VALIDATE_PATH_PREFIX = "/check/";
    public static final String CONVERT_PATH = "/convert";
    public static final String PROBE_PATH = "/trial";

    private WebhookPaths() {}

    public static String pathFor(ReviewEndpoint endpoint) {
        return (endpoint.mutates() ? MUTATE_PATH_PREFIX : VALIDATE_PATH_PREFIX) + endpoint.name();
    }
}
