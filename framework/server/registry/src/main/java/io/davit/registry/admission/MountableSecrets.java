package io.davit.registry.admission;

import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Secrets that pods may reference if their service account is annotated to enforce mountable secrets. */
record MountableSecrets(String account, Set<String> secrets, Set<String> pullSecrets) {

    MountableSecrets(ObjectNode account) {
        this(
                account.path("metadata").path("name").asString(""),
                names(account.path("secrets")),
                names(account.path("imagePullSecrets")));
    }

    private static Set<String> names(JsonNode references) {
        return references
                .valueStream()
                .map(reference -> reference.path("name").asString(""))
                .collect(Collectors.toSet());
    }

    void enforce(Attributes attributes, JsonNode spec) {
        PodSecrets.of(spec)
                .filter(each -> !secrets.contains(each.secret()))
                .findFirst()
                .ifPresent(each -> {
                    throw attributes.forbidden(each.source() + " secret.secretName=\"" + each.secret()
                            + "\" is not allowed because service account " + account
                            + " does not reference that secret");
                });
        names(spec.path("imagePullSecrets")).stream()
                .filter(name -> !pullSecrets.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw attributes.forbidden("imagePullSecret=\"" + name
                            + "\" is not allowed because service account " + account
                            + " does not reference that imagePullSecret");
                });
    }
}
