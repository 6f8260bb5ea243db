package io.davit.operator.runtime.state;

import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that encrypt an operator's state: the entries of a Secret. The entry whose name
 * sorts last encrypts, and all of them decrypt.
 */
public final class StateKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StateKeys.class);
    private static final Kind<Secret> SECRET_KIND = Kind.of(Secret.class);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
    private static final int KEY_BYTES = 32;

    /** Keeps Argo CD, Flux and Helm from deleting the Secret, also after it has been exported to Git and removed there. */
    private static final Map<String, String> KEEP_ANNOTATIONS = Map.of(
            "argocd.argoproj.io/sync-options",
            "Prune=false,Delete=false",
            "argocd.argoproj.io/compare-options",
            "IgnoreExtraneous",
            "kustomize.toolkit.fluxcd.io/prune",
            "disabled",
            "helm.sh/resource-policy",
            "keep");

    private final ApiClient api;
    private final Key location;
    private final InstantSource clock;
    private final Lock lock = new ReentrantLock();
    private volatile NavigableMap<String, String> encodedKeysByName = new TreeMap<>();
    private Instant nextRefreshAt = Instant.MIN;

    /** @param secret {@code namespace/name}, or a name in the client's namespace */
    public StateKeys(ApiClient api, String secret, InstantSource clock) {
        this.api = api;
        this.location = secret.contains("/") ? Key.parse(secret) : new Key(api.namespace(), secret);
        this.clock = clock;
    }

    public Key location() {
        return location;
    }

    /** Returns whether there is a key, without creating one. */
    public boolean exist() {
        return !encodedKeysByName.isEmpty() || readSecret();
    }

    /** Returns the name of the key that encrypts. Creates the Secret if it is missing, with the known keys if there are any. */
    public String currentKeyName() {
        lock.lock();
        try {
            if (!clock.instant().isBefore(nextRefreshAt)) {
                refresh();
                nextRefreshAt = clock.instant().plus(REFRESH_INTERVAL);
            }
            String name = encodedKeysByName.lastKey();
            if (findKey(name).isEmpty()) {
                throw new Waiting(
                        "StateKeyMissing",
                        "the entry %s of %s must have %d bytes".formatted(name, describeSecret(), KEY_BYTES));
            }
            return name;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a key that encrypts from now on, and returns its name. */
    public String addKey() {
        if (!readSecret()) {
            return currentKeyName();
        }
        Map.Entry<String, String> generated =
                generateKey().entrySet().iterator().next();
        String last = encodedKeysByName.lastKey();
        String name = generated.getKey().compareTo(last) > 0 ? generated.getKey() : last + "-" + generated.getKey();
        api.sendIgnoringResponse(
                "PATCH",
                SECRET_KIND.path(location.namespace(), location.name()),
                "application/merge-patch+json",
                Map.of("data", Map.of(name, generated.getValue())));
        readSecret();
        return name;
    }

    /** Reads the Secret, which is created again if someone has deleted it. */
    Secret fetchSecret() {
        Supplier<Optional<Secret>> read = () -> api.get(SECRET_KIND, location.namespace(), location.name());
        return read.get()
                .or(() -> {
                    createSecret();
                    return read.get();
                })
                .orElseThrow(() -> new Waiting("StateKeyMissing", describeSecret() + " does not exist"));
    }

    RandomGenerator random() {
        return api.platform().random();
    }

    Optional<SecretKey> findKey(String name) {
        return cachedKey(name).or(() -> readSecret() ? cachedKey(name) : Optional.empty());
    }

    private Optional<SecretKey> cachedKey(String name) {
        byte[] key = Base64.getDecoder().decode(encodedKeysByName.getOrDefault(name, ""));
        return key.length == KEY_BYTES ? Optional.of(new SecretKeySpec(key, "AES")) : Optional.empty();
    }

    private void refresh() {
        try {
            if (!readSecret()) {
                createSecret();
            }
        } catch (KubernetesClientException e) {
            if (encodedKeysByName.isEmpty()) {
                throw e;
            }
            LOG.warn("Could not refresh {}: {}", describeSecret(), e.getMessage());
        }
    }

    private boolean readSecret() {
        Optional<Map<String, String>> data = api.get(SECRET_KIND, location.namespace(), location.name())
                .map(Secret::getData)
                .filter(each -> !each.isEmpty());
        data.ifPresent(found -> encodedKeysByName = new TreeMap<>(found));
        return data.isPresent();
    }

    private void createSecret() {
        Map<String, String> data = encodedKeysByName.isEmpty() ? generateKey() : encodedKeysByName;
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(location.name())
                .withAnnotations(KEEP_ANNOTATIONS)
                .endMetadata()
                .withData(data)
                .build();
        try {
            api.sendIgnoringResponse("POST", SECRET_KIND.path(location.namespace()), "application/json", secret);
            encodedKeysByName = new TreeMap<>(data);
            LOG.info("Created {}, which encrypts the external state; include it in your backups", describeSecret());
        } catch (KubernetesClientException e) {
            // Another replica may have been first.
            if (e.getCode() != 409 || !readSecret()) {
                throw e;
            }
        }
    }

    /** The name is unique, so that the keys of two installations can be merged. */
    private Map<String, String> generateKey() {
        byte[] key = new byte[KEY_BYTES];
        random().nextBytes(key);
        return Map.of(
                "%d-%08x".formatted(clock.instant().getEpochSecond(), random().nextInt()),
                Base64.getEncoder().encodeToString(key));
    }

    private String describeSecret() {
        return SECRET_KIND.describe(location.namespace(), location.name());
    }
}
