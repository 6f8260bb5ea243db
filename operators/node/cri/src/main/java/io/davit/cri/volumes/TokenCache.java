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

    private static final Duration LONGEST_USE = Duration.ofDays(1);

    private record Token(String text, Instant renewal) {}

    private final ClusterClient api;
    private final Map<ServiceAccountTokenProjection, Token> tokens = new HashMap<>();

    TokenCache(ClusterClient api) {
        this.api = api;
    }

    String of(Pod pod, ServiceAccountTokenProjection wanted, Instant now) {
        Token token = tokens.get(wanted);
        if (token == null || now.isAfter(token.renewal())) {
            token = request(pod, wanted, now);
            tokens.put(wanted, token);
        }
        return token.text();
    }

    private Token request(Pod pod, ServiceAccountTokenProjection wanted, Instant now) {
        JsonNode status = PodTokens.request(api, pod, wanted);
        Duration use = Duration.between(
                        now, Instant.parse(status.path("expirationTimestamp").asText()))
                .multipliedBy(4)
                .dividedBy(5);
        return new Token(status.path("token").asText(), now.plus(use.compareTo(LONGEST_USE) < 0 ? use : LONGEST_USE));
    }
}
