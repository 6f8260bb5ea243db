package io.davit.cri.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.re2j.Pattern;
import io.davit.cri.api.CriProto.AuthConfig;
import io.davit.cri.linux.NodeException;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds registry credentials in a pod's {@code imagePullSecrets}. */
final class PullSecrets {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HUB_ALIAS = "^(index|registry-1)\\.docker\\.io";

    private PullSecrets() {}

    /** Returns all credentials for the image: those for the longest path first, and otherwise in the Secrets' order. */
    static List<AuthConfig> matching(List<Secret> secrets, String image) {
        String repository =
                ImageName.qualified(image).replaceFirst("(:[^/@]*)?(@.*)?$", "").replaceFirst(HUB_ALIAS, "docker.io");
        return secrets.stream()
                .flatMap(secret -> entries(secret).properties().stream())
                .filter(entry -> covers(scope(entry.getKey()), repository + "/"))
                .sorted(Comparator.comparing(entry -> scope(entry.getKey()), Comparator.reverseOrder()))
                .map(entry -> auth(entry.getValue()))
                .distinct()
                .toList();
    }

    private static JsonNode entries(Secret secret) {
        return secret.getData().containsKey(".dockercfg")
                ? read(secret, ".dockercfg")
                : read(secret, ".dockerconfigjson").path("auths");
    }

    /** A wildcard matches within one label of the host name. The port must be the same. */
    private static boolean covers(String scope, String repository) {
        String[] parts = (scope + "/").split("/", 2);
        String host = Stream.of(parts[0].split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^.:/]*"));
        return Pattern.matches(host + "/" + Pattern.quote(parts[1]) + ".*", repository);
    }

    private static String scope(String key) {
        return key.replaceFirst("^https?://", "")
                .replaceFirst("(/v[12])?/*$", "")
                .replaceFirst(HUB_ALIAS, "docker.io");
    }

    private static JsonNode read(Secret secret, String key) {
        try {
            return JSON.readTree(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")));
        } catch (IOException e) {
            // The parser's message would quote the secret.
            throw new NodeException("the pull secret " + secret.getMetadata().getName() + " is not valid JSON");
        }
    }

    private static AuthConfig auth(JsonNode entry) {
        return AuthConfig.newBuilder()
                .setUsername(entry.path("username").asText())
                .setPassword(entry.path("password").asText())
                .setAuth(entry.path("auth").asText())
                .setIdentityToken(entry.path("identitytoken").asText())
                .build();
    }
}
