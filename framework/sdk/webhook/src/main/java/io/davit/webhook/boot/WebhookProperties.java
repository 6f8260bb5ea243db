package io.davit.webhook.boot;

import io.davit.webhook.registration.NamespaceScope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for webhooks. The generated chart sets those needed in a cluster.
 *
 * @param enabled Whether to serve and register webhooks.
 * @param name Name of the webhook configurations and of the certificate Secret. Defaults to the application name.
 * @param service Service in the application's namespace through which the API server calls the webhooks. By default it
 *     calls this process directly by host and port.
 * @param servicePort Port of that Service.
 * @param host Host at which the API server reaches this process when it runs outside the cluster. By default both are
 *     assumed to be on one machine.
 * @param port Port to listen on. Defaults to any free port.
 * @param certificates Directory with tls.crt, tls.key and ca.crt, as issued by cert-manager. By default the application
 *     manages its own certificates.
 * @param conversions Whether to register the conversion webhook in the CRDs. If several applications serve a kind,
 *     enable it in only one.
 * @param startTimeout Time that startup waits for the webhooks to be registered. By default it does not wait. Do not
 *     set it in a pod, which receives requests only after startup.
 * @param interval Interval between checks of certificates and webhook configurations.
 * @param excludedNamespaces Namespaces exempt from the webhooks, in addition to the system namespaces and the
 *     application's own.
 * @param watchdog Whether to register the probe webhook that a watchdog needs. Each check then also verifies that
 *     the API server reaches the webhooks.
 * @param register Whether the application registers its webhooks. Disable it if an installer such as Operator Lifecycle
 *     Manager does, and set the certificates directory, which then needs no ca.crt.
 * @param unregisterOnShutdown Whether the last replica unregisters admission webhooks when it stops. In a cluster, those
 *     with the failure policy Fail stay registered in any case. Disable it to keep them outside a cluster too.
 */
@ConfigurationProperties("davit.webhook")
public record WebhookProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String name,
        @Nullable String service,
        @DefaultValue("443") int servicePort,
        @DefaultValue("127.0.0.1") String host,
        @DefaultValue("0") int port,
        @Nullable Path certificates,
        @DefaultValue("true") boolean conversions,
        @DefaultValue("0s") Duration startTimeout,
        @DefaultValue("30s") Duration interval,
        @DefaultValue Set<String> excludedNamespaces,
        @DefaultValue("false") boolean watchdog,
        @DefaultValue("true") boolean register,
        @DefaultValue("true") boolean unregisterOnShutdown) {

    /**
     * Returns all namespaces that are exempt from the webhooks.
     *
     * @param applicationNamespace the application's namespace
     */
    Set<String> allExcludedNamespaces(String applicationNamespace) {
        Set<String> excluded = new HashSet<>(excludedNamespaces);
        if (service != null) {
            excluded.add(applicationNamespace);
        }
        return NamespaceScope.of(Set.of(), excluded).excluded();
    }
}
