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

    private static final String MOUNTABLE = "kubernetes.io/enforce-mountable-secrets";

    ServiceAccountStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        namesOnly(object);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        namesOnly(object);
    }

    @Override
    public void warnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        boolean before = old != null && Meta.of(old).annotations().containsKey(MOUNTABLE);
        if (!before && Meta.of(object).annotations().containsKey(MOUNTABLE)) {
            warn.accept("metadata.annotations[" + MOUNTABLE + "]: deprecated in v1.32+; prefer separate namespaces to"
                    + " isolate access to mounted secrets");
        }
    }

    private static void namesOnly(ObjectNode account) {
        Defaulting.objects(account, "secrets").forEach(secret -> secret.retain("name"));
    }
}
