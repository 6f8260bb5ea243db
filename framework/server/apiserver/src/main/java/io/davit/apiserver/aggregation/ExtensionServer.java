package io.davit.apiserver.aggregation;

import io.davit.model.GroupVersion;
import io.davit.registry.webhook.WebhookEndpoint;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An extension API server that serves a group version, as declared by its APIService.
 *
 * @param caBundle the only trusted CAs, as base64-encoded PEM; empty for the system trust store
 * @param insecureSkipTlsVerify whether to skip certificate verification
 * @see <a href="https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/">The
 *     aggregation layer</a>
 */
public record ExtensionServer(
        GroupVersion groupVersion,
        WebhookEndpoint.Service service,
        String caBundle,
        boolean insecureSkipTlsVerify,
        int groupPriority,
        int versionPriority) {

    private static final int HTTPS_PORT = 443;

    /** Returns null for a local APIService, which has no service. */
    static @Nullable ExtensionServer fromApiService(ObjectNode apiService) {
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
                        service.path("port").asInt(HTTPS_PORT),
                        ""),
                spec.path("caBundle").asString("").strip(),
                spec.path("insecureSkipTLSVerify").asBoolean(false),
                spec.path("groupPriorityMinimum").asInt(0),
                spec.path("versionPriority").asInt(0));
    }

    /** Returns the name of the APIService. */
    public String name() {
        return groupVersion.version() + "." + groupVersion.group();
    }

    /** Returns the discovery path of the group version, which is also the prefix of its resources. */
    String path() {
        return "/apis/" + groupVersion;
    }
}
