package io.davit.admission.registry;

import io.davit.model.image.DockerKeyring;
import io.davit.model.image.ImageReference;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Selects the Secrets whose credentials the service uses for a pod.
 *
 * @param namespace the service's namespace
 * @param sharedSecretNames the Secrets in that namespace, which are used for all pods
 * @param usePodSecrets whether a pod's own {@code imagePullSecrets} are used too
 */
public record PullSecrets(Source source, String namespace, List<String> sharedSecretNames, boolean usePodSecrets) {

    private static final int MAX_SECRETS_PER_POD = 16;

    /** Reads objects of the core API group. */
    public interface Source {

        /** Returns an empty object if there is none of this name. */
        JsonNode get(String namespace, String resource, String name) throws RegistryException;
    }

    /** The fields of a pod that select its credentials. Pods of the same scope may share a cached result. */
    public record Scope(String namespace, String serviceAccount, List<String> secrets) {
        private static final Scope SHARED = new Scope("", "", List.of());
    }

    public Scope scopeOf(String podNamespace, JsonNode podSpec) {
        String account = podSpec.path("serviceAccountName").asString("");
        return usePodSecrets
                ? new Scope(podNamespace, isValidName(account) ? account : "default", imagePullSecretNames(podSpec))
                : Scope.SHARED;
    }

    private static List<String> imagePullSecretNames(JsonNode owner) {
        return owner.path("imagePullSecrets")
                .valueStream()
                .map(each -> each.path("name").asString(""))
                .filter(PullSecrets::isValidName)
                .limit(MAX_SECRETS_PER_POD)
                .toList();
    }

    private static boolean isValidName(String name) {
        return Names.dns1123Subdomain(name).isEmpty();
    }

    /** Returns the {@code Authorization} headers to try. As the kubelet does, skips missing and malformed Secrets. */
    public List<String> authorizationHeaders(ImageReference image, Scope scope) throws RegistryException {
        List<JsonNode> secrets = new ArrayList<>();
        if (usePodSecrets) {
            // Unlike a pod, a template has not inherited the pull secrets of its ServiceAccount.
            List<String> secretNames = scope.secrets().isEmpty()
                    ? imagePullSecretNames(source.get(scope.namespace(), "serviceaccounts", scope.serviceAccount()))
                    : scope.secrets();
            for (String name : secretNames) {
                secrets.add(source.get(scope.namespace(), "secrets", name));
            }
        }
        for (String name : sharedSecretNames) {
            secrets.add(source.get(namespace, "secrets", name));
        }
        DockerKeyring keyring = new DockerKeyring();
        secrets.forEach(
                secret -> keyring.add(key -> secret.path("data").path(key).asString("")));
        return keyring.lookup(image).stream()
                .map(PullSecrets::basicAuthorization)
                .toList();
    }

    private static String basicAuthorization(DockerKeyring.Credential credential) {
        String login = credential.username() + ":" + credential.password();
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }
}
