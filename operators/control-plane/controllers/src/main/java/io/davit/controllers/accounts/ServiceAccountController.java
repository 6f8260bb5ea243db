package io.davit.controllers.accounts;

import io.davit.operator.runtime.controller.Cluster;
import io.davit.operator.runtime.controller.Controller;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

/** Ensures that each active namespace has a {@code default} ServiceAccount. */
public final class ServiceAccountController implements Controller {

    private static final String DEFAULT = "default";

    @Override
    public String name() {
        return "serviceaccount-controller";
    }

    @Override
    public Reconcile start(Cluster cluster) {
        InformerCache<Namespace> namespaces = cluster.watch(Namespace.class, Key::of);
        InformerCache<ServiceAccount> accounts =
                cluster.watchSelected(ServiceAccount.class, "metadata.name=" + DEFAULT, ActiveNamespaces::keyOf);
        ActiveNamespaces.requireAtStartup(cluster, accounts, "ServiceAccount", DEFAULT);
        return namespace -> {
            if (ActiveNamespaces.contain(namespaces, namespace)
                    && accounts.get(new Key(namespace.name(), DEFAULT)).isEmpty()) {
                ActiveNamespaces.create(
                        cluster,
                        new ServiceAccountBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace.name())
                                .withName(DEFAULT)
                                .endMetadata()
                                .build());
            }
            return Next.change();
        };
    }
}
