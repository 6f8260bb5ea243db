package io.davit.standalone;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for an application that runs its operators on its own API server.
 *
 * @param enabled Whether the application is its own API server. If disabled, its operators use a cluster.
 * @param workloads Whether to serve all built-in kinds, and to run the workload controllers and the scheduler.
 * @param additionalResources Built-in resources to serve without their controllers, such as services or ingresses.networking.k8s.io.
 * @param advertiseAddress Address at which the other replicas reach this one. Defaults to davit.server.address or, if that
 *     covers all interfaces, to an address of this machine.
 * @param rollbackDelay Time for which a replica that an upgrade has superseded waits for the newer release to return, before it
 *     installs its own again.
 * @param shutdownDelay Time for which a stopping replica still serves requests while it reports that it is not ready, so that
 *     load balancers and clients can move to the others.
 */
@ConfigurationProperties("davit.standalone")
record StandaloneProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("false") boolean workloads,
        @DefaultValue Set<String> additionalResources,
        @Nullable String advertiseAddress,
        @DefaultValue("2m") Duration rollbackDelay,
        @DefaultValue("0s") Duration shutdownDelay) {}
