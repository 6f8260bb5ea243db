package io.davit.generator.samples.sharedsecret;

import static io.davit.operator.Resources.name;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Related;
import io.davit.operator.Selection;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;

/** Copies a Secret labeled {@code example.com/share=yes} to each namespace labeled {@code example.com/wants=NAME}. */
@Operator(name = "shared-secrets", selector = "example.com/share=yes")
class SharedSecrets {

    @Related
    Selection<Namespace> guests(Secret secret) {
        return Selection.labelled("example.com/wants", name(secret));
    }

    @Desired(anyNamespace = true)
    List<Secret> copies(Secret secret, List<Namespace> guests) {
        return guests.stream()
                .filter(guest -> !name(guest).equals(secret.getMetadata().getNamespace()))
                .map(guest -> new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(name(guest))
                        .endMetadata()
                        .withType(secret.getType())
                        .withData(secret.getData())
                        .build())
                .toList();
    }
}
