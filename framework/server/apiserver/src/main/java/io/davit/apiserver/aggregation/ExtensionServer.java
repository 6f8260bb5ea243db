package io.davit.apiserver.aggregation;

import io.davit.model.GroupVersion;
import io.davit.registry.webhook.WebhookEndpoint;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What serves a version of a group in place of this server, as its APIService says.
 *
 * @param caBundle base64 of the PEM certificates that are trusted, and no others; empty for those of the machine
 * @param insecure whether any certificate will do
 * @see <a href="https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/">The aggregation layer</a>
 */
public record ExtensionServer(
        GroupVersion groupVersion,
        WebhookEndpoint.Service service,
        String caBundle,
        boolean insecure,
        int groupPriority,
        int versionPriority) {

    private static final int HTTPS = 443;

    /** Null for an APIService without a service: its version is served here. */
    static @Nullable ExtensionServer of(ObjectNode apiService) {
        JsonNode spec = apiService.path("spec");
        JsonNode service = spec.path("service");
        if (!service.isObject()) {
            return null;
        }
        return new ExtensionServer(
                new GroupVersion(
                        spec.path("group").asString(""), spec.path("version").asString("")),
                new WebhookEndpoint.Service(
                        service.path("namespace").asString(""),
                        service.path("name").asString(""),
                        service.path("port").asInt(HTTPS),
                        ""),
                spec.path("caBundle").asString("").strip(),
                spec.path("insecureSkipTLSVerify").asBoolean(false),
                spec.path("groupPriorityMinimum").asInt(0),
                spec.path("versionPriority").asInt(0));
    }

    /** The name of its APIService. */
    public String name() {
        return groupVersion.version() + "." + groupVersion.group();
    }

    /** Where its version is described, and under which its resources are. */
    String path() {
        return "/apis/" + groupVersion;
    }
}
