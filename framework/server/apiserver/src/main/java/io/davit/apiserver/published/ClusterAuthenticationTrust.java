package io.davit.apiserver.published;

import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.model.GroupVersionResource;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.pki.Pem;
import io.davit.registry.Registry;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Publishes the trusted CAs and request headers in the ConfigMap that extension API servers read at startup.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#extension-apiserver-authenticates-the-request">How
 *     an extension server authenticates a request</a>
 */
public final class ClusterAuthenticationTrust {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterAuthenticationTrust.class);

    private static final GroupVersionResource CONFIG_MAPS_RESOURCE = new GroupVersionResource("", "v1", "configmaps");

    /** The ConfigMap's name; it is in {@code kube-system}. */
    public static final String CONFIG_MAP_NAME = "extension-apiserver-authentication";

    /** The key of the client CA bundle. */
    public static final String CLIENT_CA_KEY = "client-ca-file";

    /** The key of the front proxy CA bundle. */
    public static final String REQUEST_HEADER_CA_KEY = "requestheader-client-ca-file";

    private ClusterAuthenticationTrust() {}

    /**
     * Creates or updates the ConfigMap.
     *
     * @param clientCa the client CA
     * @param frontProxyCa this server's front proxy CA
     * @param proxies other authenticating proxies to trust; null for none
     */
    public static void publish(
            Registry registry,
            X509Certificate clientCa,
            X509Certificate frontProxyCa,
            @Nullable TrustedProxies proxies) {
        try {
            new ServerManagedObject(registry, CONFIG_MAPS_RESOURCE, "kube-system", CONFIG_MAP_NAME)
                    .createOrUpdate(map -> {
                        ObjectNode data = map.withObjectProperty("data");
                        data.put(CLIENT_CA_KEY, Pem.certificates(List.of(clientCa)));
                        putRequestHeaderConfig(data, TrustedProxies.with(frontProxyCa, proxies));
                        return map;
                    });
        } catch (ApiException e) {
            LOG.warn("failed to publish the authentication ConfigMap for extension API servers reason={}", e.message());
        }
    }

    private static void putRequestHeaderConfig(ObjectNode data, TrustedProxies proxies) {
        data.put(REQUEST_HEADER_CA_KEY, Pem.certificates(proxies.authorities()));
        data.put("requestheader-allowed-names", toJsonArray(proxies.names()));
        data.put("requestheader-username-headers", toJsonArray(proxies.userHeaders()));
        data.put("requestheader-uid-headers", toJsonArray(proxies.uidHeaders()));
        data.put("requestheader-group-headers", toJsonArray(proxies.groupHeaders()));
        data.put("requestheader-extra-headers-prefix", toJsonArray(proxies.extraPrefixes()));
    }

    private static String toJsonArray(List<String> values) {
        ArrayNode list = Json.array();
        values.forEach(list::add);
        return Json.text(list);
    }
}
