package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.ObjectMapper;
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
    private final Supplier<List<WebhookEntry>> wanted;
    private final ConnectivityCheck check;
    private final WebhookConfigurations configurations;
    private final ConversionRegistration converted;
    private final Probe probe;
    private volatile Optional<Instant> lastUnregistered = Optional.empty();
    private boolean tried;
    private List<WebhookEntry> previous = List.of();

    /**
     * @param name the name of the webhook configurations
     * @param namespace the application's namespace, or any namespace if it runs outside the cluster
     * @param definitions the names of the CRDs that have a conversion webhook
     */
    public Registration(
            KubernetesClient client,
            ObjectMapper mapper,
            String name,
            String namespace,
            WebhookLocation webhookLocation,
            List<WebhookEntry> entries,
            Set<String> definitions) {
        this(client, mapper, name, namespace, webhookLocation, () -> entries, definitions);
    }

    /** Creates a registration whose entries may change. */
    public Registration(
            KubernetesClient client,
            ObjectMapper mapper,
            String name,
            String namespace,
            WebhookLocation webhookLocation,
            Supplier<List<WebhookEntry>> entries,
            Set<String> definitions) {
        this.client = withoutRetries(client);
        this.webhookLocation = webhookLocation;
        this.wanted = entries;
        this.probe = Probe.ofWatchdog(name, namespace);
        this.configurations = new WebhookConfigurations(this.client, name);
        this.check =
                new ConnectivityCheck(this.client, configurations, Probe.ofTrial(name, namespace), webhookLocation);
        this.converted = new ConversionRegistration(this.client, mapper, definitions, webhookLocation);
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
        String bundle = Base64.getEncoder()
                .encodeToString(Pem.certificates(caCertificates).getBytes(StandardCharsets.US_ASCII));
        List<WebhookEntry> entries = wanted.get();
        WebhookConfigurations.LiveState existing = configurations.read();
        lastUnregistered = existing.unregisteredAt();
        if (!existing.complete()) {
            configurations.createMissing(webhookLocation);
        }
        if (!tried || (existing.isWithdrawn() && !entries.isEmpty())) {
            check.run(bundle);
            configurations.write(entries, webhookLocation, bundle);
            converted.patchCrds(bundle);
            if (webhookLocation instanceof WebhookLocation.Beside) {
                // The caller that started this process may send its first request immediately.
                check.awaitPropagation(bundle);
            }
            tried = true;
            previous = entries;
            return;
        }
        // A replica that agreed with the writer need not wait for it when the entries change.
        if (!existing.trusts(bundle)
                || (!existing.hasEntries(entries)
                        && (existing.hasEntries(previous) || !isAnotherReplica(existing.writer())))) {
            configurations.write(entries, webhookLocation, bundle);
        }
        previous = entries;
        if (!converted.usesCaBundle(bundle)) {
            converted.patchCrds(bundle);
        }
        if (entries.contains(probe.toWebhookEntry())
                && probe.send(client) instanceof Probe.Unreachable(String reason)) {
            throw new ConnectivityCheckException("the connectivity check failed: " + reason);
        }
    }

    /** Returns when a {@link Watchdog} last unregistered the webhooks. */
    public Optional<Instant> lastUnregistered() {
        return lastUnregistered;
    }

    /** During an upgrade the newest replica has written the entries, and an older one must not revert them. */
    private boolean isAnotherReplica(String pod) {
        return webhookLocation instanceof WebhookLocation.InCluster at
                && Replicas.otherReadyPods(at, client).contains(pod);
    }

    /**
     * Unregisters the webhooks, even after a partial registration, unless other replicas still serve them.
     *
     * @return whether they are unregistered
     */
    public boolean unregister() {
        return switch (webhookLocation) {
            case WebhookLocation.Beside ignored -> {
                configurations.delete();
                yield true;
            }
            case WebhookLocation.InCluster at -> {
                if (!Replicas.otherReadyPods(at, client).isEmpty()) {
                    yield false;
                }
                configurations.removeAllEntries();
                yield true;
            }
        };
    }
}
