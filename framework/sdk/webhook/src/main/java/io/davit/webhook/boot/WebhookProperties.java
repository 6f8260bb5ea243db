package io.davit.webhook.boot;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How the application's webhooks answer. The generated chart sets what they need in a cluster.
 *
 * @param enabled Whether the API server is told of webhooks at all.
 * @param name Name of their configurations, and of the Secret with their certificate. By default the application's name.
 * @param service Service in the application's namespace at which the API server reaches them. By default it reaches this process at a host and port.
 * @param servicePort Port of that Service.
 * @param host Host at which the API server reaches this process while it runs outside the cluster. By default both are on one machine.
 * @param port Port to answer at. By default any free one.
 * @param certificates Directory with tls.crt, tls.key and ca.crt, as cert-manager makes them. By default the webhooks care for their own.
 * @param conversions Whether definitions name these webhooks for conversions. Of several applications that serve a kind, one does.
 * @param startTimeout How long the application's start waits until the API server asks the webhooks. By default not at all. Not for a pod, which is asked only
 *     after its start.
 * @param interval Pause between two looks at certificates and configurations.
 * @param excludedNamespaces Namespaces that the API server never asks about, beside those of the system and the application's own.
 * @param watchdog Whether the configuration gets the entry that a watchdog needs.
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
        @DefaultValue("false") boolean watchdog) {}
