package io.davit.builtin.namespaces;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for ServiceAccounts. Their Secret references are reduced to names. */
final class ServiceAccountStrategy extends KindStrategy {

    private static final String ENFORCE_MOUNTABLE_SECRETS_ANNOTATION = "kubernetes.io/enforce-mountable-secrets";

    ServiceAccountStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        cleanSecretReferences(object);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        cleanSecretReferences(object);
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        boolean before = old != null && Meta.of(old).annotations().containsKey(ENFORCE_MOUNTABLE_SECRETS_ANNOTATION);
        if (!before && Meta.of(object).annotations().containsKey(ENFORCE_MOUNTABLE_SECRETS_ANNOTATION)) {
            warn.accept("metadata.annotations[" + ENFORCE_MOUNTABLE_SECRETS_ANNOTATION
                    + "]: deprecated in v1.32+; prefer separate namespaces to" + " isolate access to mounted secrets");
        }
    }

    private static void cleanSecretReferences(ObjectNode account) {
        Defaulting.objectsInList(account, "secrets").forEach(secret -> secret.retain("name"));
    }
}
