package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.runtime.boot.StartFailure;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Registers the webhooks once the API server can reach them, keeps the registration up to date, and removes it.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/">Dynamic
 *     admission control</a>
 */
public final class Registration {

    /** The message with which the webhook denies a {@link Probe}'s Lease. */
    public static final String PROBE_DENIAL_MESSAGE = Probe.DENIAL_MESSAGE;

    private final KubernetesClient client;
    private final WebhookLocation webhookLocation;
    private final Supplier<List<WebhookEntry>> desiredEntries;
    private final ConnectivityCheck connectivityCheck;
    private final WebhookConfigurations configurations;
    private final ConversionRegistration conversionRegistration;
    private final Probe probe;
    private volatile Optional<Instant> lastUnregisteredAt = Optional.empty();
    private boolean initiallyRegistered;
    private List<WebhookEntry> previousEntries = List.of();

    /**
     * @param name the name of the webhook configurations
     * @param namespace the application's namespace, or any namespace if it runs outside the cluster
     * @param crdNames the names of the CRDs that have a conversion webhook
     */
    public Registration(
            KubernetesClient client,
            ObjectMapper mapper,
            String name,
            String namespace,
            WebhookLocation webhookLocation,
            List<WebhookEntry> entries,
            Set<String> crdNames) {
        this(client, mapper, name, namespace, webhookLocation, () -> entries, crdNames);
    }

    /** Creates a registration whose entries may change. */
    public Registration(
            KubernetesClient client,
            ObjectMapper mapper,
            String name,
            String namespace,
            WebhookLocation webhookLocation,
            Supplier<List<WebhookEntry>> entries,
            Set<String> crdNames) {
        this.client = withoutRetries(client);
        this.webhookLocation = webhookLocation;
        this.desiredEntries = entries;
        this.probe = Probe.forWatchdog(name, namespace);
        this.configurations = new WebhookConfigurations(this.client, name);
        this.connectivityCheck = new ConnectivityCheck(
                this.client, configurations, Probe.forConnectivityCheck(name, namespace), webhookLocation);
        this.conversionRegistration = new ConversionRegistration(this.client, mapper, crdNames, webhookLocation);
    }

    /**
     * Disables client retries. Callers decide whether to retry, and shutdown stays fast when the cluster is
     * unreachable.
     */
    static KubernetesClient withoutRetries(KubernetesClient client) {
        RequestConfig config =
                new RequestConfigBuilder().withRequestRetryBackoffLimit(0).build();
        return client.adapt(NamespacedKubernetesClient.class)
                .withRequestConfig(config)
                .call(configured -> configured);
    }

    /**
     * Registers the webhooks with this CA bundle. Called periodically, because others may change or delete the
     * configurations. Unregistered webhooks are registered again only after another connectivity check.
     *
     * @throws RuntimeException if the registration fails or the API server cannot reach the webhooks
     */
    public void ensureRegistered(List<X509Certificate> caCertificates) throws InterruptedException {
        String caBundle = Base64.getEncoder()
                .encodeToString(Pem.certificates(caCertificates).getBytes(StandardCharsets.US_ASCII));
        requireNoInstalledReplica();
        List<WebhookEntry> entries = desiredEntries.get();
        WebhookConfigurations.LiveState existing = configurations.read();
        lastUnregisteredAt = existing.unregisteredAt();
        if (!existing.configurationsExist()) {
            configurations.createIfAbsent(webhookLocation);
        }
        if (!initiallyRegistered || (existing.isUnregistered() && !entries.isEmpty())) {
            connectivityCheck.run(caBundle);
            configurations.write(entries, webhookLocation, caBundle);
            conversionRegistration.patchCrds(caBundle);
            if (webhookLocation instanceof WebhookLocation.OutOfCluster) {
                // The caller that started this process may send its first request immediately.
                connectivityCheck.awaitPropagation(caBundle);
            }
            initiallyRegistered = true;
            previousEntries = entries;
            return;
        }
        // A replica that agreed with the writer need not wait for it when the entries change.
        if (!existing.usesCaBundle(caBundle)
                || (!existing.hasEntries(entries)
                        && (existing.hasEntries(previousEntries)
                                || !isOtherReadyReplica(existing.registeredByPod())))) {
            configurations.write(entries, webhookLocation, caBundle);
        }
        previousEntries = entries;
        if (!conversionRegistration.usesCaBundle(caBundle)) {
            conversionRegistration.patchCrds(caBundle);
        }
        if (entries.contains(probe.toWebhookEntry())
                && probe.send(client) instanceof Probe.Unreachable(String reason)) {
            throw new ConnectivityCheckException("the connectivity check failed: " + reason);
        }
    }

    /**
     * Keeps a process outside the cluster from taking the webhooks away from the installed application.
     *
     * @throws StartFailure if a ready pod serves them
     */
    public void requireNoInstalledReplica() {
        if (webhookLocation instanceof WebhookLocation.InCluster) {
            return;
        }
        Stream.concat(configurations.read().services(), conversionRegistration.services())
                .filter(service -> !Replicas.readyPods(service.getNamespace(), service.getName(), client)
                        .isEmpty())
                .findFirst()
                .ifPresent(service -> {
                    throw new StartFailure(
                            "The installed operator serves these webhooks, behind the Service %s/%s."
                                    .formatted(service.getNamespace(), service.getName()),
                            "To take over, scale its Deployment in the namespace %s to zero. To leave them to it, set davit.webhook.enabled=false."
                                    .formatted(service.getNamespace()));
                });
    }

    /** Returns when a {@link Watchdog} last unregistered the webhooks. */
    public Optional<Instant> lastUnregisteredAt() {
        return lastUnregisteredAt;
    }

    /** During an upgrade the newest replica has written the entries, and an older one must not revert them. */
    private boolean isOtherReadyReplica(String pod) {
        return webhookLocation instanceof WebhookLocation.InCluster inCluster
                && Replicas.otherReadyPods(inCluster, client).contains(pod);
    }

    /**
     * Unregisters the webhooks, even after a partial registration, unless other replicas still serve them. In a cluster,
     * those that fail closed stay until the application is uninstalled. A process outside the cluster has no
     * installation that could remove them later.
     *
     * @return whether all of them are unregistered
     */
    public boolean unregister() {
        return switch (webhookLocation) {
            case WebhookLocation.OutOfCluster ignored -> {
                if (configurations.read().services().findAny().isEmpty()) {
                    configurations.delete();
                }
                yield true;
            }
            case WebhookLocation.InCluster inCluster -> {
                if (!Replicas.otherReadyPods(inCluster, client).isEmpty()) {
                    yield false;
                }
                if (configurations.read().failsClosed(probe)
                        && !Uninstallation.isInProgress(inCluster, probe, client)) {
                    configurations.removeEntriesThatFailOpen();
                    yield false;
                }
                configurations.removeAllEntries();
                yield true;
            }
        };
    }
}
