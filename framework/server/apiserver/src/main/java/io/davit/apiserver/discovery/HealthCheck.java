package io.davit.apiserver.discovery;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A named health check.
 *
 * @param name its name in paths and lists, such as {@code etcd} or {@code poststarthook/rbac/bootstrap-roles}
 * @param partOf the endpoints that run it
 * @param problem supplies the failure reason, or an empty string if healthy. It must not block.
 */
public record HealthCheck(String name, Set<Endpoint> partOf, Supplier<String> problem) {

    /** A health endpoint. */
    public enum Endpoint {
        HEALTHZ,
        LIVEZ,
        READYZ;

        /** Returns the name used in the path. */
        String pathName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public HealthCheck {
        partOf = Set.copyOf(partOf);
    }

    /** Creates a check for all endpoints. */
    public static HealthCheck of(String name, Supplier<String> problem) {
        return new HealthCheck(name, EnumSet.allOf(Endpoint.class), problem);
    }

    /** Creates a check for readiness only. */
    public static HealthCheck ofReadiness(String name, Supplier<String> problem) {
        return new HealthCheck(name, Set.of(Endpoint.READYZ), problem);
    }
}
