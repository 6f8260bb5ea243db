package io.davit.containers.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.containers.cri.CriProto.AuthConfig;
import io.davit.containers.linux.NodeException;
import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds registry credentials in a pod's {@code imagePullSecrets}. */
final class PullSecrets {

    private static final ObjectMapper JSON = new ObjectMapper();

    private PullSecrets() {}

    /** Returns the {@code AuthConfig} of the first Secret that has an entry for the image. */
    static Optional<AuthConfig> find(ClusterClient api, Pod pod, String image) {
        return pod.getSpec().getImagePullSecrets().stream()
                .flatMap(name -> api.get(Secret.class, pod.getMetadata().getNamespace(), name.getName()).stream())
                .flatMap(secret -> entry(secret, image).stream())
                .findFirst()
                .map(PullSecrets::auth);
    }

    /** Returns the entry whose registry and path are the longest prefix of the image name. */
    static Optional<JsonNode> entry(Secret secret, String image) {
        String name = ImageName.qualified(image);
        JsonNode entries = secret.getData().containsKey(".dockercfg")
                ? read(secret, ".dockercfg")
                : read(secret, ".dockerconfigjson").path("auths");
        return entries.properties().stream()
                .filter(each -> Stream.of("/", ":", "@").anyMatch(next -> isUnder(name, scope(each.getKey()), next)))
                .max(Comparator.comparingInt(each -> scope(each.getKey()).length()))
                .map(Map.Entry::getValue);
    }

    /**
     * Returns whether the scope covers the image. A host followed by a port is a different registry than the bare host.
     */
    private static boolean isUnder(String image, String scope, String next) {
        return image.startsWith(scope + next) && (next.equals("/") || scope.contains("/"));
    }

    private static String scope(String key) {
        return key.replaceFirst("^https?://", "")
                .replaceFirst("(/v[12])?/*$", "")
                .replaceFirst("^(index|registry-1)\\.docker\\.io", "docker.io");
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
