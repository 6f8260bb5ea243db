package io.davit.webhook.registration;

import io.davit.webhook.review.ReviewEndpoint;

/** The URL paths of the webhooks. Admission paths end with the webhook's name. */
public final class WebhookPaths {

    public static final String DEFAULTS = "/defaults/";
    public static final String CHECK = "/check/";
    public static final String CONVERT = "/convert";
    public static final String PROBE = "/trial";

    private WebhookPaths() {}

    public static String pathFor(ReviewEndpoint endpoint) {
        return (endpoint.mutates() ? DEFAULTS : CHECK) + endpoint.name();
    }
}
