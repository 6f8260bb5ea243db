package io.davit.kubelet;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The identities of nodes at the API server: each is {@code system:node:NAME} in the group {@code system:nodes}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/node/">Node authorization</a>
 */
public final class NodeIdentities {

    /** The group of all nodes. */
    public static final String NODES_GROUP = "system:nodes";

    private final Map<String, String> tokensByNode;

    private NodeIdentities(Map<String, String> tokensByNode) {
        this.tokensByNode = tokensByNode;
    }

    /** Gives each node its own token, valid for the life of the process. */
    static NodeIdentities withTokens(List<String> nodes) {
        Map<String, String> tokensByNode = new TreeMap<>();
        nodes.forEach(node -> tokensByNode.put(node, UUID.randomUUID().toString()));
        return new NodeIdentities(tokensByNode);
    }

    /** Impersonates each node with the agents' client. */
    static NodeIdentities withImpersonation() {
        return new NodeIdentities(Map.of());
    }

    public static String userName(String node) {
        return "system:node:" + node;
    }

    /** Returns the tokens by node name; empty if nodes are impersonated. */
    public Map<String, String> tokensByNode() {
        return Map.copyOf(tokensByNode);
    }

    /** Returns an interceptor that authenticates requests as the node. */
    Interceptor interceptorFor(String node) {
        String token = tokensByNode.get(node);
        return new Interceptor() {
            @Override
            public void before(BasicBuilder request, HttpRequest sent, RequestTags tags) {
                if (token != null) {
                    request.setHeader(TokenRefreshInterceptor.AUTHORIZATION, "Bearer " + token);
                } else {
                    request.setHeader("Impersonate-User", userName(node));
                    request.setHeader("Impersonate-Group", NODES_GROUP);
                }
            }
        };
    }
}
