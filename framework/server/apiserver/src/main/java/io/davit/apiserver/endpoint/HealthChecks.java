package io.davit.apiserver.endpoint;

import io.davit.apiserver.discovery.HealthCheck;
import io.davit.registry.Registry;
import io.davit.storage.StoreException;
import java.util.List;
import java.util.function.Supplier;

/** The server's health checks, named as in kube-apiserver. */
public final class HealthChecks {

    private static final Supplier<String> HEALTHY = () -> "";

    private HealthChecks() {}

    /** The post-start hooks finish before the first request is accepted, so their checks always pass. */
    public static List<HealthCheck> forRegistry(Registry registry) {
        Supplier<String> store = () -> {
            try {
                registry.store().catchUp();
                registry.store().revision();
                return "";
            } catch (StoreException e) {
                return "the store is not responding: " + e.getMessage();
            }
        };
        return List.of(
                HealthCheck.of("ping", HEALTHY),
                HealthCheck.of("log", HEALTHY),
                HealthCheck.of("etcd", store),
                HealthCheck.ofReadiness("etcd-readiness", store),
                HealthCheck.ofReadiness("informer-sync", HEALTHY),
                HealthCheck.of("poststarthook/start-apiextensions-controllers", HEALTHY),
                HealthCheck.of("poststarthook/crd-informer-synced", HEALTHY),
                HealthCheck.of("poststarthook/start-system-namespaces-controller", HEALTHY),
                HealthCheck.of("poststarthook/rbac/bootstrap-roles", HEALTHY),
                HealthCheck.of("poststarthook/scheduling/bootstrap-system-priority-classes", HEALTHY),
                HealthCheck.of("poststarthook/priority-and-fairness-config-producer", HEALTHY),
                HealthCheck.of("poststarthook/bootstrap-controller", HEALTHY),
                HealthCheck.of("poststarthook/start-kubernetes-service-cidr-controller", HEALTHY),
                HealthCheck.ofReadiness("shutdown", HEALTHY));
    }
}
