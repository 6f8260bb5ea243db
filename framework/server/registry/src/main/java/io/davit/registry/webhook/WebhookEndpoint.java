package io.davit.registry.webhook;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The location of a webhook: a URL or a Service.
 *
 * @param url an https URL; empty for a service
 * @param caBundle the only trusted CAs, as base64-encoded PEM; empty for the system trust store
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#contacting-the-webhook">Contacting
 *     the webhook</a>
 */
public record WebhookEndpoint(String url, @Nullable Service service, String caBundle) {

    /** A Service reference. {@code path} is empty or starts with a slash. */
    public record Service(String namespace, String name, int port, String path) {

        /** Returns the DNS name that the Service's certificate must match. */
        public String host() {
            return name + "." + namespace + ".svc";
        }
    }

    /** Reads a {@code clientConfig}, which was validated when it was written. */
    public static WebhookEndpoint fromClientConfig(JsonNode clientConfig) {
        JsonNode service = clientConfig.path("service");
        return new WebhookEndpoint(
                clientConfig.path("url").asString(""),
                service.isObject()
                        ? new Service(
                                service.path("namespace").asString(""),
                                service.path("name").asString(""),
                                service.path("port").asInt(443),
                                service.path("path").asString(""))
                        : null,
                clientConfig.path("caBundle").asString("").strip());
    }
}
