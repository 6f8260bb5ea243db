package io.davit.node;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * As whom nodes come to the API server: each is {@code system:node:NAME} in the group {@code system:nodes}.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/node/">Node authorization</a>
 */
public final class NodeAccounts {

    /** What all nodes are together. */
    public static final String GROUP = "system:nodes";

    private final Map<String, String> tokens;

    private NodeAccounts(Map<String, String> tokens) {
        this.tokens = tokens;
    }

    /** Each node has a token of its own, which lasts as long as the process. */
    static NodeAccounts withTokens(List<String> nodes) {
        Map<String, String> tokens = new TreeMap<>();
        nodes.forEach(node -> tokens.put(node, UUID.randomUUID().toString()));
        return new NodeAccounts(tokens);
    }

    /** The agents' client may act as anybody, and acts as each node. */
    static NodeAccounts impersonated() {
        return new NodeAccounts(Map.of());
    }

    public static String user(String node) {
        return "system:node:" + node;
    }

    /** The tokens by the names of nodes; none where nodes are impersonated. */
    public Map<String, String> tokens() {
        return Map.copyOf(tokens);
    }

    /** Has requests come from the node. */
    Interceptor of(String node) {
        String token = tokens.get(node);
        return new Interceptor() {
            @Override
            public void before(BasicBuilder request, HttpRequest sent, RequestTags tags) {
                if (token != null) {
                    request.setHeader(TokenRefreshInterceptor.AUTHORIZATION, "Bearer " + token);
                } else {
                    request.setHeader("Impersonate-User", user(node));
                    request.setHeader("Impersonate-Group", GROUP);
                }
            }
        };
    }
}
