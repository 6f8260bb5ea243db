package io.davit.development;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Configuration properties for running operators in development.
 *
 * @param enabled Whether to start an embedded API server. By default, it starts if no cluster is configured and
 *     ~/.kube/config does not exist. If true, ~/.kube/config is ignored.
 * @param port Port of the embedded API server. 0 picks a free port.
 * @param directory Directory for the embedded API server's kubeconfig and certificates. Defaults to davit in the
 *     project's build directory.
 */
@ConfigurationProperties("davit.development")
record DevelopmentProperties(
        @Nullable Boolean enabled, int port, @Nullable Path directory) {

    static final String ENABLED = "davit.development.enabled";
}
