package io.davit.controllers.accounts;

import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;

/** Ensures that each active namespace has a {@code default} ServiceAccount. */
public final class ServiceAccountController implements Controller {

    private static final String DEFAULT_SERVICE_ACCOUNT = "default";

    @Override
    public String name() {
        return "serviceaccount-controller";
    }

    @Override
    public Reconciler start(Cluster cluster) {
        Cache<Namespace> namespaces = cluster.watch(Namespace.class);
        Cache<ServiceAccount> accounts = cluster.watch(
                cluster.cache(ServiceAccount.class, "", "metadata.name=" + DEFAULT_SERVICE_ACCOUNT),
                ActiveNamespaces::namespaceKeyOf);
        ActiveNamespaces.addStartupChecks(cluster, accounts, "ServiceAccount", DEFAULT_SERVICE_ACCOUNT);
        return namespace -> {
            if (ActiveNamespaces.isActive(namespaces, namespace)
                    && accounts.get(new Key(namespace.name(), DEFAULT_SERVICE_ACCOUNT))
                            .isEmpty()) {
                ActiveNamespaces.createIfAbsent(
                        cluster,
                        new ServiceAccountBuilder()
                                .withNewMetadata()
                                .withNamespace(namespace.name())
                                .withName(DEFAULT_SERVICE_ACCOUNT)
                                .endMetadata()
                                .build());
            }
            return Result.done();
        };
    }
}
