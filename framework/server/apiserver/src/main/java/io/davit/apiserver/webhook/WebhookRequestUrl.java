package io.davit.apiserver.webhook;

import io.davit.model.json.Json;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookEndpoint;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The URL of a request to a webhook. For a Service, the host is its DNS name.
 *
 * @param path the escaped path
 * @param query empty, or starts with a question mark
 */
record WebhookRequestUrl(String host, int port, String authority, String path, String query) {

    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;
    private static final Pattern PORT_PATTERN = Pattern.compile("0*[0-9]{1,5}");

    /** Cleans the path as client-go does. envtest depends on that: it registers paths that start with two slashes. */
    static WebhookRequestUrl of(WebhookEndpoint endpoint, Duration timeout) {
        // zero would mean no timeout
        String query = "?timeout=" + Math.max(1, timeout.plusMillis(999).toSeconds()) + "s";
        WebhookEndpoint.Service service = endpoint.service();
        if (service != null) {
            return new WebhookRequestUrl(
                    service.host(),
                    service.port(),
                    service.host() + ":" + service.port(),
                    cleanPath(service.path()),
                    query);
        }
        try {
            Url url = Url.parse(endpoint.url());
            return new WebhookRequestUrl(
                    url.hostname(), parsePort(url.port()), url.host(), cleanPath(url.path()), query);
        } catch (UnreadableException e) {
            throw new WebhookCallException(e.message());
        }
    }

    /** Resolves a redirect. Unlike in kube-apiserver, it must stay on HTTPS, because a review may contain a Secret. */
    WebhookRequestUrl resolve(String location) {
        try {
            Url url = Url.parse(
                    location.startsWith("?")
                            ? withoutQuery() + location
                            : URI.create(withoutQuery()).resolve(location).toString());
            if (!url.scheme().equals("https") || url.hostname().isEmpty()) {
                throw callException("the redirect to " + Json.quote(location) + " is not to an HTTPS URL");
            }
            return new WebhookRequestUrl(
                    url.hostname(),
                    parsePort(url.port()),
                    url.host(),
                    url.path().isEmpty() ? "/" : url.escapedPath(),
                    url.query() == null ? "" : "?" + url.query());
        } catch (UnreadableException | IllegalArgumentException e) {
            throw callException("failed to parse Location header " + Json.quote(location));
        }
    }

    String withoutQuery() {
        return "https://" + authority + path;
    }

    WebhookCallException callException(String reason) {
        return new WebhookCallException("Post " + Json.quote(withoutQuery() + query) + ": " + reason);
    }

    private static String cleanPath(String path) {
        return Url.escapePath(Url.cleanPath(path));
    }

    private static int parsePort(String digits) {
        if (digits.isEmpty()) {
            return HTTPS_PORT;
        }
        if (!PORT_PATTERN.matcher(digits).matches() || Integer.parseInt(digits) > MAX_PORT) {
            throw new WebhookCallException("dial tcp: address " + digits + ": invalid port");
        }
        return Integer.parseInt(digits);
    }
}
