package io.davit.apiserver.endpoint;

import io.davit.apiserver.discovery.HealthCheck;
import io.davit.registry.Registry;
import io.davit.storage.StoreException;
import java.util.List;
import java.util.function.Supplier;

/** The server's health checks, named as in kube-apiserver. */
public final class HealthChecks {

    private static final Supplier<String> WELL = () -> "";

    private HealthChecks() {}

    /** The post-start hooks finish before the first request is accepted, so their checks always pass. */
    public static List<HealthCheck> of(Registry registry) {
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
                HealthCheck.of("ping", WELL),
                HealthCheck.of("log", WELL),
                HealthCheck.of("etcd", store),
                HealthCheck.ofReadiness("etcd-readiness", store),
                HealthCheck.ofReadiness("informer-sync", WELL),
                HealthCheck.of("poststarthook/start-apiextensions-controllers", WELL),
                HealthCheck.of("poststarthook/crd-informer-synced", WELL),
                HealthCheck.of("poststarthook/start-system-namespaces-controller", WELL),
                HealthCheck.of("poststarthook/rbac/bootstrap-roles", WELL),
                HealthCheck.of("poststarthook/scheduling/bootstrap-system-priority-classes", WELL),
                HealthCheck.of("poststarthook/priority-and-fairness-config-producer", WELL),
                HealthCheck.of("poststarthook/bootstrap-controller", WELL),
                HealthCheck.of("poststarthook/start-kubernetes-service-cidr-controller", WELL),
                HealthCheck.ofReadiness("shutdown", WELL));
    }
}
