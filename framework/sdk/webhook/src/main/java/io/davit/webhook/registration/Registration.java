package io.davit.webhook.registration;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.pki.Pem;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * Tells the API server of the webhooks, once it has reached them; keeps that right; and takes it back.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/">Dynamic admission control</a>
 */
public final class Registration {

    /** What the webhook of a {@link Probe} refuses its Lease with. */
    public static final String TRIAL_ANSWER = Probe.ANSWER;

    private final KubernetesClient client;
    private final Address address;
    private final List<Entry> entries;
    private final Trial trial;
    private final Configurations configurations;
    private final ConvertedKinds converted;
    private boolean tried;

    /**
     * @param name of the configurations
     * @param namespace the application's own, or one beside which it runs
     * @param definitions the names of those whose versions are converted
     */
    public Registration(
            KubernetesClient client,
            ObjectMapper mapper,
            String name,
            String namespace,
            Address address,
            List<Entry> entries,
            Set<String> definitions) {
        this.client = once(client);
        this.address = address;
        this.entries = entries;
        this.configurations = new Configurations(this.client, name);
        this.trial = new Trial(this.client, configurations, Probe.ofTrial(name, namespace), address);
        this.converted = new ConvertedKinds(this.client, mapper, definitions, address);
    }

    /** Whoever asks looks at what goes wrong, and decides whether to try again. Without a cluster, an application still stops at once. */
    static KubernetesClient once(KubernetesClient client) {
        RequestConfig config =
                new RequestConfigBuilder().withRequestRetryBackoffLimit(0).build();
        return client.adapt(NamespacedKubernetesClient.class)
                .withRequestConfig(config)
                .call(configured -> configured);
    }

    /**
     * Has the API server know the webhooks and trust these authorities. Asked now and then, since others may change or delete what it says. Webhooks that
     * were withdrawn are registered again only after another trial.
     *
     * @throws RuntimeException with the reason when it cannot be told, or does not reach them; then it is as before
     */
    public void keep(List<X509Certificate> authorities) throws InterruptedException {
        String bundle =
                Base64.getEncoder().encodeToString(Pem.certificates(authorities).getBytes(StandardCharsets.US_ASCII));
        Configurations.Present present = configurations.read();
        if (!present.complete()) {
            configurations.createMissing(address);
        }
        if (!tried || (present.isWithdrawn() && !entries.isEmpty())) {
            trial.run(bundle);
            configurations.write(entries, address, bundle);
            converted.write(bundle);
            if (address instanceof Address.Beside) {
                // Whoever started this process may send the first request at once.
                trial.awaitPropagation(bundle);
            }
            tried = true;
            return;
        }
        if (!present.trusts(bundle) || (!present.has(entries) && !isAnotherReplica(present.writer()))) {
            configurations.write(entries, address, bundle);
        }
        if (!converted.trust(bundle)) {
            converted.write(bundle);
        }
    }

    /** During an upgrade the newest replica has written the entries, and an older one must not take them back. */
    private boolean isAnotherReplica(String pod) {
        return address instanceof Address.InCluster at
                && Replicas.others(at, client).contains(pod);
    }

    /**
     * Has the API server ask no more, unless others still answer. It may have been told of some webhooks even if it was never told of all.
     *
     * @return whether it asks no more
     */
    public boolean withdraw() {
        return switch (address) {
            case Address.Beside ignored -> {
                configurations.delete();
                yield true;
            }
            case Address.InCluster at -> {
                if (!Replicas.others(at, client).isEmpty()) {
                    yield false;
                }
                configurations.empty();
                yield true;
            }
        };
    }
}
