package io.davit.development;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * How an application runs while its operators are developed.
 *
 * @param enabled Whether the application gets an API server of its own. By default if no cluster is named and there is no ~/.kube/config; if
 *     true, also beside ~/.kube/config.
 * @param port Port of that server. 0 picks a free one.
 * @param directory Where that server's kubeconfig and certificates are kept. By default davit in the project's build directory.
 */
@ConfigurationProperties("davit.development")
record DevelopmentProperties(
        @Nullable Boolean enabled, int port, @Nullable Path directory) {

    static final String ENABLED = "davit.development.enabled";
}
