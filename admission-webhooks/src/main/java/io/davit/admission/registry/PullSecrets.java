package io.davit.admission.registry;

import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads registry credentials from Secrets.
 *
 * @param namespace the service's namespace
 * @param names the Secrets in that namespace, which are used for all pods
 * @param ofPods whether a pod's own {@code imagePullSecrets} are used too
 * @see <a href="https://kubernetes.io/docs/concepts/containers/images/#config-json">Interpretation of config.json</a>
 */
public record PullSecrets(Source cluster, String namespace, List<String> names, boolean ofPods) {

    private static final int MAX_PER_POD = 16;

    /** Reads objects of the core API group. */
    public interface Source {

        /** Returns an empty object if there is none of this name. */
        JsonNode get(String namespace, String resource, String name) throws RegistryException;
    }

    /** The fields of a pod that select its credentials. Pods of the same scope may share a cached result. */
    public record Scope(String namespace, String serviceAccount, List<String> secrets) {
        private static final Scope SHARED = new Scope("", "", List.of());
    }

    public Scope scope(String podNamespace, JsonNode podSpec) {
        String account = podSpec.path("serviceAccountName").asString("");
        return ofPods ? new Scope(podNamespace, isName(account) ? account : "default", namesIn(podSpec)) : Scope.SHARED;
    }

    private static List<String> namesIn(JsonNode owner) {
        return owner.path("imagePullSecrets")
                .valueStream()
                .map(each -> each.path("name").asString(""))
                .filter(PullSecrets::isName)
                .limit(MAX_PER_POD)
                .toList();
    }

    private static boolean isName(String name) {
        return Names.dns1123Subdomain(name).isEmpty();
    }

    /** Returns the {@code Authorization} headers to try. As the kubelet does, skips missing and malformed Secrets. */
    public List<String> authorizations(ImageReference image, Scope scope) throws RegistryException {
        List<JsonNode> secrets = new ArrayList<>();
        if (ofPods) {
            // Unlike a pod, a template has not inherited the pull secrets of its ServiceAccount.
            List<String> own = scope.secrets().isEmpty()
                    ? namesIn(cluster.get(scope.namespace(), "serviceaccounts", scope.serviceAccount()))
                    : scope.secrets();
            for (String name : own) {
                secrets.add(cluster.get(scope.namespace(), "secrets", name));
            }
        }
        for (String name : names) {
            secrets.add(cluster.get(namespace, "secrets", name));
        }
        return secrets.stream()
                .flatMap(secret -> authorizationsIn(secret.path("data"), image).stream())
                .distinct()
                .toList();
    }

    private static List<String> authorizationsIn(JsonNode data, ImageReference image) {
        try {
            boolean legacy = data.has(".dockercfg");
            JsonNode file = Json.mapper().readTree(decoded(data.path(legacy ? ".dockercfg" : ".dockerconfigjson")));
            return (legacy ? file : file.path("auths"))
                    .propertyStream()
                    .filter(entry -> covers(entry.getKey(), image))
                    .map(entry -> basic(entry.getValue()))
                    .toList();
        } catch (JacksonException | IllegalArgumentException e) {
            return List.of();
        }
    }

    private static boolean covers(String key, ImageReference image) {
        String[] parts = key.replaceFirst("^https?://", "")
                .replaceFirst("(/v[12])?/?$", "")
                .split("/", 2);
        String host = ImageReference.normalizedRegistry(parts[0]);
        return (host.equals(image.registry()) || host.equals(image.registry().replaceFirst("^[^.]+\\.", "*.")))
                && (parts.length == 1 || (image.repository() + "/").startsWith(parts[1] + "/"));
    }

    private static String basic(JsonNode entry) {
        byte[] auth = decoded(entry.path("auth"));
        String login = entry.path("username").asString("") + ":"
                + entry.path("password").asString("");
        return "Basic "
                + Base64.getEncoder().encodeToString(auth.length > 0 ? auth : login.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] decoded(JsonNode base64) {
        return Base64.getMimeDecoder().decode(base64.asString(""));
    }
}
