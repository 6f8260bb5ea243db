package com.example.sharedsecret;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;

/**
 * Copies a Secret labelled {@code example.com/share=yes} to every namespace labelled
 * {@code wants.example.com/<its name>=<its namespace>}. Without the namespace, any tenant could supply that Secret.
 */
@Operator(name = "shared-secrets", selector = "example.com/share=yes")
class SharedSecrets {

    @Related
    Selection<Namespace> namespaces(Secret secret) {
        return Selection.labelled("wants.example.com/" + name(secret), secret.getMetadata().getNamespace());
    }

    @Desired(anyNamespace = true)
    List<Secret> copies(Secret secret, List<Namespace> namespaces) {
        return namespaces.stream()
                .filter(namespace -> !name(namespace).equals(secret.getMetadata().getNamespace()))
                .map(namespace -> new SecretBuilder()
                        .withNewMetadata().withNamespace(name(namespace)).endMetadata()
                        .withType(secret.getType()).withData(secret.getData())
                        .build())
                .toList();
    }
}
