package io.davit.apiserver.endpoint;

import io.davit.apiserver.discovery.HealthCheck;
import io.davit.registry.Registry;
import io.davit.storage.StoreException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The server's health checks, named as in kube-apiserver.
 *
 * <p>A component that Davit lacks has no check, because that check would always pass.
 */
public final class HealthChecks {

    private static final Supplier<String> ALWAYS_HEALTHY = () -> "";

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
                HealthCheck.of("ping", ALWAYS_HEALTHY),
                HealthCheck.of("log", ALWAYS_HEALTHY),
                HealthCheck.of("etcd", store),
                HealthCheck.ofReadiness(
                        "etcd-readiness",
                        () -> registry.store().isWritable() ? store.get() : "the store does not accept writes"),
                HealthCheck.ofReadiness("informer-sync", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/start-apiextensions-controllers", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/crd-informer-synced", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/start-system-namespaces-controller", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/rbac/bootstrap-roles", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/scheduling/bootstrap-system-priority-classes", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/priority-and-fairness-config-producer", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/bootstrap-controller", ALWAYS_HEALTHY),
                HealthCheck.of("poststarthook/start-kubernetes-service-cidr-controller", ALWAYS_HEALTHY),
                HealthCheck.ofReadiness("shutdown", ALWAYS_HEALTHY));
    }
}
