package io.davit.console;

import io.davit.apiserver.security.Frontend.Visitor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores expiring secrets that identify a user. A new secret evicts the same user's oldest, so no user can exhaust
 * memory or sign others out.
 */
final class ExpiringSecretStore {

    static final int MOST_OF_A_USER = 32;

    private final Map<String, Grant> byDigest = new LinkedHashMap<>();
    private final Duration lifetime;
    private final Clock clock;

    private record Grant(Session session, Instant end) {}

    ExpiringSecretStore(Duration lifetime, Clock clock) {
        this.lifetime = lifetime;
        this.clock = clock;
    }

    synchronized void add(String secret, Session session) {
        Visitor visitor = session.visitor();
        Instant now = clock.instant();
        byDigest.values().removeIf(grant -> grant.end().isBefore(now));
        List<String> own = byDigest.entrySet().stream()
                .filter(each -> user(each.getValue().session().visitor()).equals(user(visitor)))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= MOST_OF_A_USER) {
            byDigest.remove(own.getFirst());
        }
        Instant end = now.plus(lifetime);
        byDigest.put(
                RandomSecrets.digest(secret),
                new Grant(session, visitor.notAfter().isBefore(end) ? visitor.notAfter() : end));
    }

    synchronized Optional<Session> find(String secret) {
        return Optional.ofNullable(byDigest.get(RandomSecrets.digest(secret)))
                .filter(grant -> !grant.end().isBefore(clock.instant()))
                .map(Grant::session);
    }

    /** Looks up a secret and invalidates it. */
    synchronized Optional<Session> take(String secret) {
        Optional<Session> found = find(secret);
        byDigest.remove(RandomSecrets.digest(secret));
        return found;
    }

    private static String user(Visitor visitor) {
        return visitor.caller().name();
    }
}
