package io.davit.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.jwt.InvalidTokenException;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.security.Frontend.Visitor;
import io.davit.console.IdentityProvider.Login;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.oidc.endpoint.OidcParameterNames;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.UriUtils;

/**
 * The tokens of one session. The ID token is verified for each request, and refreshed by the first request that finds it
 * about to expire. Other requests wait for that one, because a provider may accept each refresh token only once.
 *
 * @see <a href="https://openid.net/specs/openid-connect-core-1_0.html#RefreshTokens">Using Refresh Tokens</a>
 * @see <a href="https://openid.net/specs/openid-connect-rpinitiated-1_0.html">RP-Initiated Logout</a>
 */
final class OidcLogin implements Login {

    private static final Logger LOG = LoggerFactory.getLogger(OidcLogin.class);

    /** Keeps a token from expiring between the decision not to refresh it and its verification. */
    private static final Duration REFRESH_AHEAD = Duration.ofSeconds(10);

    private final ClientRegistration registration;
    private final String subject;
    private final Supplier<TrustedIssuer> issuer;
    private final boolean logout;
    private final Clock clock;

    private OAuth2Token idToken;
    private OAuth2AccessToken accessToken;
    private @Nullable OAuth2RefreshToken refreshToken;
    private boolean ended;

    /** Held during I/O, where a monitor would pin a virtual thread on Java 21. */
    private final Lock lock = new ReentrantLock();

    OidcLogin(OAuth2LoginAuthenticationToken login, Supplier<TrustedIssuer> issuer, boolean logout, Clock clock) {
        OidcUser user = (OidcUser) Objects.requireNonNull(login.getPrincipal());
        this.registration = login.getClientRegistration();
        this.subject = user.getName();
        this.issuer = issuer;
        this.logout = logout;
        this.clock = clock;
        this.idToken = user.getIdToken();
        this.accessToken = Objects.requireNonNull(login.getAccessToken());
        this.refreshToken = login.getRefreshToken();
    }

    @Override
    public Optional<Visitor> user() {
        lock.lock();
        try {
            if (ended) {
                return Optional.empty();
            }
            try {
                TrustedIssuer current = issuer.get();
                Instant expiry = Objects.requireNonNull(idToken.getExpiresAt());
                if (refreshToken != null && clock.instant().plus(REFRESH_AHEAD).isAfter(expiry)) {
                    refresh(current, refreshToken);
                }
                String token = idToken.getTokenValue();
                return Optional.of(new Visitor(current.user(token), token, Instant.MAX));
            } catch (ApiException | InvalidTokenException e) {
                LOG.warn("ended a console session subject={} reason={}", Json.quote(subject), e.getMessage());
                revoke();
                return Optional.empty();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Optional<String> end(String returnUri) {
        lock.lock();
        try {
            revoke();
            return Discovery.endpoint(registration, "end_session_endpoint")
                    .filter(unused -> logout)
                    .map(endpoint -> UriComponentsBuilder.fromUriString(endpoint)
                            .queryParam("id_token_hint", idToken.getTokenValue())
                            .queryParam("client_id", UriUtils.encode(registration.getClientId(), UTF_8))
                            .queryParam("post_logout_redirect_uri", UriUtils.encode(returnUri, UTF_8))
                            .build()
                            .toUriString());
        } finally {
            lock.unlock();
        }
    }

    private void refresh(TrustedIssuer current, OAuth2RefreshToken token) {
        OAuth2AccessTokenResponse response =
                new TokenClient(current).refresh(new OAuth2RefreshTokenGrantRequest(registration, accessToken, token));
        accessToken = response.getAccessToken();
        refreshToken = response.getRefreshToken();
        if (!(response.getAdditionalParameters().get(OidcParameterNames.ID_TOKEN) instanceof String encoded)) {
            throw new ApiException(Reason.UNAUTHORIZED, "the provider's refresh response has no ID token");
        }
        Jwt refreshed = new IdTokenDecoder(current, registration, clock).decode(encoded);
        if (!subject.equals(refreshed.getSubject())) {
            throw new ApiException(Reason.UNAUTHORIZED, "the refreshed ID token has another subject");
        }
        idToken = refreshed;
    }

    /** Ends the login at once, and revokes its refresh token in the background: the provider may be unavailable. */
    private void revoke() {
        OAuth2RefreshToken token = refreshToken;
        ended = true;
        refreshToken = null;
        if (token != null) {
            Discovery.endpoint(registration, "revocation_endpoint")
                    .ifPresent(endpoint -> Thread.ofVirtual().name("console").start(() -> revoke(endpoint, token)));
        }
    }

    private void revoke(String endpoint, OAuth2RefreshToken token) {
        try {
            new TokenClient(issuer.get()).revoke(endpoint, registration, token);
        } catch (ApiException e) {
            LOG.warn("failed to revoke a refresh token subject={} reason={}", Json.quote(subject), e.getMessage());
        }
    }
}
