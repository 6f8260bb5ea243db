package io.davit.development;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for running operators in development.
 *
 * @param enabled Whether to start an embedded API server. By default, it starts if no cluster is configured and
 *     ~/.kube/config does not exist. If true, ~/.kube/config is ignored.
 * @param port Port of the embedded API server. 0 picks a free port.
 * @param directory Directory for the embedded API server's kubeconfig and certificates. Defaults to davit in the
 *     project's build directory.
 * @param nodes Number of simulated nodes. With 0, the workload controllers do not run and no pods are created.
 * @param console Whether to serve the web console on a loopback port.
 */
@ConfigurationProperties("davit.development")
record DevelopmentProperties(
        @Nullable Boolean enabled,
        int port,
        @Nullable Path directory,
        @DefaultValue("1") int nodes,
        @DefaultValue("true") boolean console) {

    static final String ENABLED_PROPERTY = "davit.development.enabled";

    DevelopmentProperties {
        if (nodes < 0) {
            throw new IllegalArgumentException("davit.development.nodes must not be negative, but is " + nodes);
        }
    }
}
