package io.davit.console;

import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.ExpiringSecretStore.StoredSession;
import io.davit.console.IdentityProvider.Tokens;
import io.davit.console.Session.RefreshAttempt;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ID tokens of sessions valid, and has the provider confirm their accounts. A provider may accept each
 * refresh token only once, so a request records its attempt in the session first, and other requests on any server wait
 * for the result.
 */
final class TokenRefresher {

    private static final Logger LOG = LoggerFactory.getLogger(TokenRefresher.class);

    /** With the interval at which open streams are checked, this ends a session within a minute of its account. */
    static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(45);

    /** Keeps a token from expiring between the decision not to refresh it and its verification. */
    private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(10);

    /** Exceeds the timeouts of the calls to the provider, so it elapses only if a server has stopped. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(40);

    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ExpiringSecretStore store;
    private final IdentityProvider provider;
    private final Clock clock;

    TokenRefresher(ExpiringSecretStore store, IdentityProvider provider, Clock clock) {
        this.store = store;
        this.provider = provider;
        this.clock = clock;
    }

    /**
     * Returns the session's user with a valid ID token, or empty if the session has ended.
     *
     * @throws ApiException if the provider is unavailable, which does not end the session
     */
    Optional<Visitor> resolveUser(String secret, StoredSession stored) {
        try {
            return getOrRefreshTokens(secret, stored)
                    .map(tokens -> new Visitor(provider.authenticate(tokens), tokens.idToken(), Instant.MAX));
        } catch (ApiException e) {
            if (e.reason() != Reason.UNAUTHORIZED) {
                throw e;
            }
            LOG.warn(
                    "ended a console session user={} reason={}",
                    Json.quote(stored.session().visitor().caller().name()),
                    e.message());
            store.consume(secret).map(Session::tokens).ifPresent(provider::revoke);
            return Optional.empty();
        }
    }

    private Optional<Tokens> getOrRefreshTokens(String secret, StoredSession first) {
        for (Optional<StoredSession> read = Optional.of(first); read.isPresent(); read = store.find(secret)) {
            Session session = read.get().session();
            Tokens tokens = Objects.requireNonNull(session.tokens());
            Instant now = clock.instant();
            if (!isDue(tokens, session.confirmed(), now)
                    || !Objects.equals(session.confirmed(), first.session().confirmed())) {
                return Optional.of(tokens);
            }
            RefreshAttempt attempt = session.refresh();
            if (attempt == null || now.isAfter(attempt.until())) {
                Optional<Tokens> refreshed = store.replace(
                                secret, read.get(), session.with(new RefreshAttempt(now.plus(ATTEMPT_TIMEOUT), "")))
                        .flatMap(locked -> refresh(secret, locked, tokens));
                if (refreshed.isPresent()) {
                    return refreshed;
                }
            } else if (attempt.failure().isEmpty()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            } else {
                throw new ApiException(Reason.SERVICE_UNAVAILABLE, attempt.failure());
            }
        }
        return Optional.empty();
    }

    private static boolean isDue(Tokens tokens, @Nullable Instant confirmed, Instant now) {
        boolean isUnconfirmed = confirmed == null || !now.isBefore(confirmed.plus(CONFIRMATION_INTERVAL));
        return tokens.refreshToken().isEmpty()
                ? isUnconfirmed && tokens.accessToken() != null
                : isUnconfirmed || !now.plus(EXPIRY_MARGIN).isBefore(tokens.expiry());
    }

    /** Returns empty if the session has changed or ended in the meantime. */
    private Optional<Tokens> refresh(String secret, StoredSession locked, Tokens tokens) {
        try {
            Tokens refreshed = provider.refresh(tokens);
            if (store.replace(secret, locked, locked.session().with(refreshed, clock.instant()))
                    .isPresent()) {
                return Optional.of(refreshed);
            }
            if (store.find(secret).isEmpty()) {
                provider.revoke(refreshed);
            }
            return Optional.empty();
        } catch (ApiException e) {
            if (e.reason() != Reason.UNAUTHORIZED) {
                store.replace(
                        secret,
                        locked,
                        locked.session().with(new RefreshAttempt(clock.instant().plus(RETRY_BACKOFF), e.message())));
            }
            throw e;
        }
    }
}
