package io.davit.console;

import io.davit.model.json.Json;
import io.davit.storage.Entry;
import io.davit.storage.Outcome;
import io.davit.storage.Store;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Stores expiring secrets that identify a user. A new secret evicts the same user's oldest, so no user can exhaust
 * storage or sign others out. All methods block.
 *
 * <p>A session is stored under its secret's digest and encrypted with that secret, which only the browser keeps. So a
 * snapshot of the store reveals no credential.
 */
final class ExpiringSecretStore {

    static final int MAX_SECRETS_PER_USER = 32;

    private final Store store;
    private final String clusterId;
    private final String keyPrefix;
    private final Duration lifetime;
    private final Clock clock;

    /** A session as it was read at a revision. */
    record StoredSession(Session session, Instant expiry, long revision) {}

    ExpiringSecretStore(ConsoleStorage storage, String name, Duration lifetime) {
        this.store = storage.store();
        this.clusterId = storage.clusterId();
        this.keyPrefix = ConsoleStorage.KEY_PREFIX + name + "/";
        this.lifetime = lifetime;
        this.clock = storage.clock();
    }

    void add(String secret, Session session) {
        evict(userDigest(session));
        Instant end = clock.instant().plus(lifetime);
        Instant notAfter = session.visitor().notAfter();
        write(secret, session, notAfter.isBefore(end) ? notAfter : end, 0);
    }

    Optional<StoredSession> find(String secret) {
        return store.get(storageKey(secret)).flatMap(entry -> {
            JsonNode value = Json.parse(entry.value());
            return encryptor(secret)
                    .decrypt(value.path("session").asString(""), Session.class)
                    .map(session -> new StoredSession(session, parseExpiry(value), entry.modRevision()))
                    .filter(stored -> !stored.expiry().isBefore(clock.instant()));
        });
    }

    /** Replaces a session. Returns empty if it has changed or ended since it was read. */
    Optional<StoredSession> replace(String secret, StoredSession previous, Session session) {
        return write(secret, session, previous.expiry(), previous.revision()) instanceof Outcome.Committed committed
                ? Optional.of(new StoredSession(session, previous.expiry(), committed.revision()))
                : Optional.empty();
    }

    /** Looks up a secret and invalidates it. Only one of several concurrent callers gets the session. */
    Optional<Session> consume(String secret) {
        while (true) {
            Optional<StoredSession> stored = find(secret);
            if (stored.isEmpty()
                    || store.compareAndSet(storageKey(secret), stored.get().revision(), null)
                            instanceof Outcome.Committed) {
                return stored.map(StoredSession::session);
            }
        }
    }

    private Outcome write(String secret, Session session, Instant expiry, long revision) {
        JsonNode value = Json.object()
                .put("user", userDigest(session))
                .put("expiry", expiry.toEpochMilli())
                .put("session", encryptor(secret).encrypt(session));
        return store.compareAndSet(storageKey(secret), revision, Json.bytes(value));
    }

    /** Deletes all expired secrets, and enough of the user's own to leave space for another. */
    private void evict(String user) {
        List<Entry> newestFirst =
                new ArrayList<>(store.list(keyPrefix, null, 0, 0).entries());
        newestFirst.sort(Comparator.comparingLong(Entry::createRevision).reversed());
        int count = 0;
        for (Entry entry : newestFirst) {
            JsonNode value = Json.parse(entry.value());
            if (parseExpiry(value).isBefore(clock.instant())
                    || (value.path("user").asString("").equals(user) && ++count >= MAX_SECRETS_PER_USER)) {
                store.compareAndSet(entry.key(), entry.modRevision(), null);
            }
        }
    }

    private String storageKey(String secret) {
        return keyPrefix + RandomSecrets.sha256Hex(secret);
    }

    private JsonEncryptor encryptor(String secret) {
        return new JsonEncryptor(clusterId + secret);
    }

    private static Instant parseExpiry(JsonNode value) {
        return Instant.ofEpochMilli(value.path("expiry").asLong(0));
    }

    private static String userDigest(Session session) {
        return RandomSecrets.sha256Hex(session.visitor().caller().name());
    }
}
