package io.davit.registry.admission;

import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Secrets that pods may reference if their service account is annotated to enforce mountable secrets. */
record MountableSecrets(String serviceAccountName, Set<String> secrets, Set<String> imagePullSecrets) {

    MountableSecrets(ObjectNode serviceAccountName) {
        this(
                serviceAccountName.path("metadata").path("name").asString(""),
                referencedNames(serviceAccountName.path("secrets")),
                referencedNames(serviceAccountName.path("imagePullSecrets")));
    }

    private static Set<String> referencedNames(JsonNode references) {
        return references
                .valueStream()
                .map(reference -> reference.path("name").asString(""))
                .collect(Collectors.toSet());
    }

    void enforce(Attributes attributes, JsonNode spec) {
        SecretReference.findInPodSpec(spec)
                .filter(each -> !secrets.contains(each.secretName()))
                .findFirst()
                .ifPresent(each -> {
                    throw attributes.forbidden(each.source() + " secret.secretName=\"" + each.secretName()
                            + "\" is not allowed because service account " + serviceAccountName
                            + " does not reference that secret");
                });
        referencedNames(spec.path("imagePullSecrets")).stream()
                .filter(name -> !imagePullSecrets.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw attributes.forbidden("imagePullSecret=\"" + name
                            + "\" is not allowed because service account " + serviceAccountName
                            + " does not reference that imagePullSecret");
                });
    }
}
