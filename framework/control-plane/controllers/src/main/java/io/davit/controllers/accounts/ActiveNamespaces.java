package io.davit.controllers.accounts;

import io.davit.controllers.workloads.ControllerClient;
import io.davit.operator.cache.Cache;
import io.davit.operator.cache.Key;
import io.davit.operator.controller.Cluster;
import io.davit.operator.runtime.controller.ControlPlaneCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the objects that every active namespace must have. */
final class ActiveNamespaces {

    private ActiveNamespaces() {}

    /** Returns the key of an object's namespace. */
    static @Nullable Key namespaceKeyOf(HasMetadata object) {
        return new Key(null, object.getMetadata().getNamespace());
    }

    static boolean isActive(Cache<Namespace> namespaces, Key namespace) {
        return namespaces
                .get(namespace)
                .filter(found -> found.getMetadata().getDeletionTimestamp() == null)
                .isPresent();
    }

    /** Delays readiness until the namespaces {@code default} and {@code kube-system} have the object. */
    static void addStartupChecks(Cluster cluster, Cache<?> objects, String kind, String name) {
        for (String namespace : List.of("default", "kube-system")) {
            ControlPlaneCluster.of(cluster)
                    .addStartupCheck(() -> objects.get(new Key(namespace, name)).isPresent()
                            ? Optional.empty()
                            : Optional.of("%s %s/%s".formatted(kind, namespace, name)));
        }
    }

    /** Creates the object, unless it already exists or the namespace is terminating. */
    static void createIfAbsent(Cluster cluster, HasMetadata object) {
        try {
            cluster.client().resource(object).create();
        } catch (KubernetesClientException e) {
            if (!ControllerClient.isAlreadyExists(e)
                    && e.getCode() != 404
                    && !ControllerClient.isNamespaceTerminating(e)) {
                throw e;
            }
        }
    }
}
