package io.davit.operator.runtime.state;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.SecureRandom;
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
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that encrypt an operator's state: the entries of a Secret in the operator's namespace. The entry whose name
 * sorts last encrypts, and all of them decrypt.
 */
public final class StateKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StateKeys.class);
    private static final Kind<Secret> SECRET_KIND = Kind.of(Secret.class);
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 32;

    private final ApiClient api;
    private final String secretName;
    private final InstantSource clock;
    private final Lock lock = new ReentrantLock();
    private volatile NavigableMap<String, String> encodedKeysByName = new TreeMap<>();
    private Instant nextRefreshAt = Instant.MIN;

    public StateKeys(ApiClient api, String secretName, InstantSource clock) {
        this.api = api;
        this.secretName = secretName;
        this.clock = clock;
    }

    /** Returns the name of the key that encrypts. Creates the Secret if it is missing, with the known keys if there are any. */
    String currentKeyName() {
        lock.lock();
        try {
            if (!clock.instant().isBefore(nextRefreshAt)) {
                refresh();
                nextRefreshAt = clock.instant().plus(REFRESH_INTERVAL);
            }
            return encodedKeysByName.lastKey();
        } finally {
            lock.unlock();
        }
    }

    /** @throws Waiting if the Secret has no such key */
    SecretKey requireKey(String id) {
        if (!encodedKeysByName.containsKey(id)) {
            readSecret();
        }
        byte[] key = Base64.getDecoder().decode(encodedKeysByName.getOrDefault(id, ""));
        if (key.length != KEY_BYTES) {
            throw new Waiting(
                    "StateKeyMissing",
                    "the external state needs the %d-byte entry %s of %s; restore it from a backup"
                            .formatted(KEY_BYTES, id, describeSecret()));
        }
        return new SecretKeySpec(key, "AES");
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
        Optional<Map<String, String>> data = api.get(SECRET_KIND, api.namespace(), secretName)
                .map(Secret::getData)
                .filter(each -> !each.isEmpty());
        data.ifPresent(found -> encodedKeysByName = new TreeMap<>(found));
        return data.isPresent();
    }

    private void createSecret() {
        Map<String, String> data = encodedKeysByName.isEmpty() ? generateKey() : encodedKeysByName;
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withName(secretName)
                .endMetadata()
                .withData(data)
                .build();
        try {
            api.sendIgnoringResponse("POST", SECRET_KIND.path(api.namespace()), "application/json", secret);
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
        RANDOM.nextBytes(key);
        return Map.of(
                "%d-%08x".formatted(clock.instant().getEpochSecond(), RANDOM.nextInt()),
                Base64.getEncoder().encodeToString(key));
    }

    private String describeSecret() {
        return SECRET_KIND.describe(api.namespace(), secretName);
    }
}
