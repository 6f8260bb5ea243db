package io.davit.webhook.boot;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.runtime.boot.OperatorMode;
import io.davit.operator.runtime.boot.OperatorProperties;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.pki.HostNames;
import io.davit.pki.ServerIdentity;
import io.davit.webhook.InProcessRegistration;
import io.davit.webhook.WebhookDispatcher;
import io.davit.webhook.Webhooks;
import io.davit.webhook.certificate.Certificates;
import io.davit.webhook.certificate.InMemoryCertificates;
import io.davit.webhook.certificate.MountedCertificates;
import io.davit.webhook.certificate.SharedCertificates;
import io.davit.webhook.registration.DeclaredWebhooks;
import io.davit.webhook.registration.NamespaceScope;
import io.davit.webhook.registration.Registration;
import io.davit.webhook.registration.WebhookEntries;
import io.davit.webhook.registration.WebhookEntry;
import io.davit.webhook.registration.WebhookLocation;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.AdmissionWebhook;
import io.davit.webhook.review.ConstraintCheck;
import io.davit.webhook.review.ConversionReviews;
import io.davit.webhook.review.ReviewEndpoint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the webhooks from the properties: behind a Service in a cluster, or at a URL outside it. */
record WebhookFactory(
        WebhookProperties properties,
        OperatorProperties operatorProperties,
        OperatorMode mode,
        Optional<InProcessRegistration> inProcess,
        ObjectMapper mapper,
        Supplier<KubernetesClient> client,
        String applicationName,
        String podName) {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookFactory.class);
    private static final String WILDCARD_ADDRESS = "0.0.0.0";
    private static final Set<String> LOOPBACK_HOSTS = Set.of("127.0.0.1", "::1", "localhost");

    /** Longer than a change takes to reach every replica and API server, allowing for a temporary partition. */
    private static final Duration ROTATION_OVERLAP = Duration.ofMinutes(10);

    /** The time that API servers and nodes need to learn that a pod is terminating. */
    private static final Duration DRAIN_PERIOD = Duration.ofSeconds(5);

    Webhooks create(
            List<AdmissionWebhook> webhooks,
            List<ReviewEndpoint> endpoints,
            ConversionReviews conversions,
            ConstraintCheck constraints,
            MeterRegistry meters) {
        if (!properties.register() && properties.certificates() == null) {
            throw new StartFailure(
                    "davit.webhook.register is false, so the API server would not trust a generated certificate.",
                    "Set davit.webhook.certificates to the directory with tls.crt and tls.key.");
        }
        boolean inCluster = properties.service() != null || !properties.register();
        AdmissionReviews reviews = new AdmissionReviews(
                mapper,
                constraints,
                properties.register()
                        ? (webhook, request) -> false
                        : DeclaredWebhooks.exemptRequestPredicate(properties.excludedNamespaces()),
                path -> client.get().raw(path));
        Webhooks created = new Webhooks(
                new Webhooks.Settings(
                        shouldStart(!webhooks.isEmpty()
                                || !endpoints.isEmpty()
                                || !conversions.crdNames().isEmpty()),
                        !inCluster && LOOPBACK_HOSTS.contains(properties.host()) ? properties.host() : WILDCARD_ADDRESS,
                        properties.port(),
                        properties.startTimeout(),
                        properties.interval(),
                        inCluster ? DRAIN_PERIOD : Duration.ZERO,
                        properties.unregisterOnShutdown()),
                this::createCertificates,
                new WebhookDispatcher(webhooks, endpoints, reviews, conversions, meters),
                port -> !properties.register()
                        ? null
                        : new Registration(
                                client.get(),
                                mapper,
                                configurationName(),
                                namespace(),
                                webhookLocation(port),
                                () -> webhookEntries(webhooks, endpoints),
                                properties.conversions() ? conversions.crdNames() : Set.of()));
        Optional<Runnable> register =
                inProcess.map(server -> () -> created.registerWith(server, () -> webhookEntries(webhooks, endpoints)));
        register.ifPresent(Runnable::run);
        endpoints.forEach(endpoint -> endpoint.onEntriesChanged(register.orElse(created::refresh)));
        return created;
    }

    private List<WebhookEntry> webhookEntries(List<AdmissionWebhook> webhooks, List<ReviewEndpoint> endpoints) {
        NamespaceScope scope = NamespaceScope.of(
                        operatorProperties.namespaces(), properties.allExcludedNamespaces(namespace()))
                .withSelector(operatorProperties.namespaceSelector());
        // No pod needs an operator's custom resources in order to start.
        NamespaceScope mandatoryScope =
                new NamespaceScope(scope.included(), properties.excludedNamespaces(), scope.selector());
        List<WebhookEntry> entries = new ArrayList<>();
        webhooks.forEach(webhook -> entries.addAll(
                WebhookEntries.create(webhook, webhook.settings().mandatory() ? mandatoryScope : scope)));
        endpoints.forEach(endpoint -> entries.addAll(WebhookEntries.create(endpoint, scope)));
        if (properties.watchdog()) {
            entries.add(WebhookEntries.probeEntry(configurationName(), namespace()));
        }
        return entries;
    }

    private boolean shouldStart(boolean hasWebhooks) {
        if (hasWebhooks && !operatorProperties.clusters().isEmpty()) {
            LOG.warn(
                    "Webhooks are not registered: they support only one cluster, but davit.operator.clusters lists several");
            return false;
        }
        return hasWebhooks && mode == OperatorMode.ENABLED && inProcess.isEmpty();
    }

    private String configurationName() {
        return Objects.requireNonNullElse(properties.name(), applicationName);
    }

    private String namespace() {
        return Objects.requireNonNullElse(client.get().getNamespace(), "default");
    }

    private WebhookLocation webhookLocation(int port) {
        return properties.service() == null
                ? new WebhookLocation.OutOfCluster(properties.host(), port)
                : new WebhookLocation.InCluster(namespace(), properties.service(), properties.servicePort(), podName);
    }

    /** Certificates use the system clock, even if a test has advanced the operators' clock. */
    private Certificates createCertificates() {
        if (properties.certificates() != null) {
            return properties.register()
                    ? new MountedCertificates(properties.certificates(), ROTATION_OVERLAP, Clock.systemUTC())
                    : MountedCertificates.withoutCaBundle(properties.certificates(), Clock.systemUTC());
        }
        HostNames hosts = HostNames.of(webhookLocation(0).hosts());
        if (properties.service() == null) {
            return new InMemoryCertificates(
                    ServerIdentity.create(configurationName(), hosts, Clock.systemUTC()),
                    hosts,
                    ROTATION_OVERLAP,
                    Clock.systemUTC());
        }
        Certificates shared = new SharedCertificates(
                client.get(),
                namespace(),
                configurationName() + "-webhook",
                hosts,
                ROTATION_OVERLAP,
                Clock.systemUTC());
        shared.refresh();
        return shared;
    }
}
