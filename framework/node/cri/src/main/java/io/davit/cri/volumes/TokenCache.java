package io.davit.cri.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.kubelet.configuration.PodTokens;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Caches the service account tokens of one pod. Each is renewed after 80% of its lifetime, or after a day at the
 * latest.
 */
final class TokenCache {

    private static final Duration MAX_TOKEN_AGE = Duration.ofDays(1);

    private record Token(String value, Instant refreshAt) {}

    private final ClusterClient api;
    private final Map<ServiceAccountTokenProjection, Token> tokensByProjection = new HashMap<>();

    TokenCache(ClusterClient api) {
        this.api = api;
    }

    String getToken(Pod pod, ServiceAccountTokenProjection projection, Instant now) {
        Token token = tokensByProjection.get(projection);
        if (token == null || now.isAfter(token.refreshAt())) {
            token = requestToken(pod, projection, now);
            tokensByProjection.put(projection, token);
        }
        return token.value();
    }

    private Token requestToken(Pod pod, ServiceAccountTokenProjection projection, Instant now) {
        JsonNode status = PodTokens.requestToken(api, pod, projection);
        Duration use = Duration.between(
                        now, Instant.parse(status.path("expirationTimestamp").asText()))
                .multipliedBy(4)
                .dividedBy(5);
        return new Token(
                status.path("token").asText(), now.plus(use.compareTo(MAX_TOKEN_AGE) < 0 ? use : MAX_TOKEN_AGE));
    }
}
