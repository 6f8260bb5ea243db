package io.davit.webhook.registration;

import io.davit.webhook.review.ReviewEndpoint;

/** The URL paths of the webhooks. Admission paths end with the webhook's name. */
public final class WebhookPaths {

    public static final String DEFAULTS_PATH_PREFIX = "/defaults/";
    public static final String CHECK_PATH_PREFIX = "/check/";
    public static final String CONVERT_PATH = "/convert";
    public static final String PROBE_PATH = "/trial";

    private WebhookPaths() {}

    public static String pathFor(ReviewEndpoint endpoint) {
        return (endpoint.mutates() ? DEFAULTS_PATH_PREFIX : CHECK_PATH_PREFIX) + endpoint.name();
    }
}
