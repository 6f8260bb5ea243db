package io.davit.console.oidc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.request.Query;
import io.davit.console.IdentityProvider;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.registry.request.Caller;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.crypto.keygen.Base64StringKeyGenerator;
import org.springframework.security.crypto.keygen.StringKeyGenerator;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2Token;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.endpoint.PkceParameterNames;
import org.springframework.security.oauth2.core.oidc.endpoint.OidcParameterNames;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.UriUtils;

/**
 * Signs users in with the authorization code flow, protected by PKCE, a state and a nonce. The provider is a {@link
 * TrustedIssuer}, which verifies the ID token and maps it to a user.
 *
 * @see <a href="https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth">OpenID Connect Core</a>
 * @see <a href="https://www.rfc-editor.org/rfc/rfc7636">RFC 7636</a>
 */
public final class OidcProvider implements IdentityProvider {

    private static final Logger LOG = LoggerFactory.getLogger(OidcProvider.class);
    private static final String OFFLINE_ACCESS_SCOPE = "offline_access";
    private static final StringKeyGenerator KEY_GENERATOR =
            new Base64StringKeyGenerator(Base64.getUrlEncoder().withoutPadding());

    private final OidcSettings settings;
    private final Supplier<List<TrustedIssuer>> issuers;
    private final Clock clock;

    /** What the authorization response and the ID token are checked against. */
    private record PendingLogin(String redirectUri, String state, String nonce, String codeVerifier, boolean offline) {}

    /** @param issuers supplies the current issuers, which change when the authentication configuration is reloaded */
    public OidcProvider(OidcSettings settings, Supplier<List<TrustedIssuer>> issuers, Clock clock) {
        this.settings = settings;
        this.issuers = issuers;
        this.clock = clock;
    }

    @Override
    public String name() {
        return URI.create(settings.issuer()).getHost();
    }

    @Override
    public Redirect startLogin(String redirectUri, boolean silent) {
        return createAuthorizationRedirect(redirectUri, !silent, silent);
    }

    private Redirect createAuthorizationRedirect(String redirectUri, boolean allowOffline, boolean silent) {
        ClientRegistration registration = Discovery.toClientRegistration(requireIssuer(), settings);
        Set<String> scopes = new LinkedHashSet<>(registration.getScopes());
        if (!allowOffline) {
            scopes.remove(OFFLINE_ACCESS_SCOPE);
        }
        boolean offline = scopes.contains(OFFLINE_ACCESS_SCOPE);
        String state = KEY_GENERATOR.generateKey();
        String nonce = KEY_GENERATOR.generateKey();
        OAuth2AuthorizationRequest.Builder builder = authorizationRequestBuilder(registration, redirectUri, state)
                .scopes(scopes)
                .additionalParameters(Map.of(OidcParameterNames.NONCE, hashNonce(nonce)));
        if (offline || silent) {
            // Without consent, a provider must ignore offline_access (OpenID Connect Core, section 11).
            builder.additionalParameters(Map.of("prompt", silent ? "none" : "consent"));
        }
        OAuth2AuthorizationRequestCustomizers.withPkce().accept(builder);
        OAuth2AuthorizationRequest request = builder.build();
        String verifier = Objects.requireNonNull(request.getAttribute(PkceParameterNames.CODE_VERIFIER));
        return new Redirect(
                request.getAuthorizationRequestUri(),
                Json.mapper().writeValueAsString(new PendingLogin(redirectUri, state, nonce, verifier, offline)));
    }

    /**
     * Repeats a rejected login once without {@code offline_access}. Providers that support the scope may deny it to a
     * client or a user, at either endpoint and with different error codes.
     */
    @Override
    public LoginStep completeLogin(String secrets, Query query) {
        PendingLogin pending = Json.mapper().readValue(secrets, PendingLogin.class);
        // first, so that a link cannot make the console display an error of its choice
        if (!query.firstValue("state").equals(pending.state())) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the response belongs to another login (its state differs); try again");
        }
        try {
            return exchangeCode(pending, parseAuthorizationResponse(pending, query));
        } catch (ApiException e) {
            if (pending.offline() && e.reason() == Reason.UNAUTHORIZED) {
                return createAuthorizationRedirect(pending.redirectUri(), false, false);
            }
            throw e;
        }
    }

    @Override
    public Caller authenticate(Tokens tokens) {
        return IdTokenDecoder.verify(requireIssuer(Reason.UNAUTHORIZED), tokens.idToken());
    }

    /** Leaves the signature to {@link #authenticate}, so that a failure to fetch the keys cannot lose a new refresh token. */
    @Override
    public Tokens refresh(Tokens tokens) {
        TrustedIssuer issuer = requireIssuer(Reason.UNAUTHORIZED);
        ClientRegistration registration = Discovery.toClientRegistration(issuer, settings);
        if (tokens.refreshToken().isEmpty()) {
            if (!isAccepted(issuer, registration, Objects.requireNonNull(tokens.accessToken()))) {
                throw new ApiException(Reason.UNAUTHORIZED, settings.issuer() + " rejected the access token");
            }
            return tokens;
        }
        OAuth2AccessTokenResponse response = new TokenClient(issuer).refresh(registration, tokens.refreshToken());
        if (!(response.getAdditionalParameters().get(OidcParameterNames.ID_TOKEN) instanceof String encoded)) {
            // A new ID token is optional (OpenID Connect Core, section 12.2). The session then ends with the old one.
            String next = response.getRefreshToken() == null
                    ? tokens.refreshToken()
                    : response.getRefreshToken().getTokenValue();
            return new Tokens(tokens.subject(), tokens.idToken(), tokens.expiry(), next, null);
        }
        Jwt refreshed = new IdTokenDecoder(issuer, registration, clock).decodeUnverified(encoded);
        if (!tokens.subject().equals(refreshed.getSubject())) {
            throw new ApiException(Reason.UNAUTHORIZED, "the refreshed ID token has another subject");
        }
        return toTokens(tokens.subject(), refreshed, response.getRefreshToken(), null);
    }

    private static boolean isAccepted(TrustedIssuer issuer, ClientRegistration registration, String accessToken) {
        return Discovery.findEndpoint(registration, "userinfo_endpoint")
                .filter(endpoint -> new TokenClient(issuer).servesUserInfo(endpoint, accessToken))
                .isPresent();
    }

    @Override
    public void revoke(Tokens tokens) {
        if (!tokens.refreshToken().isEmpty()) {
            Thread.ofVirtual().name("console").start(() -> revokeBlocking(tokens));
        }
    }

    private void revokeBlocking(Tokens tokens) {
        try {
            ClientRegistration registration = Discovery.toClientRegistration(requireIssuer(), settings);
            Discovery.findEndpoint(registration, "revocation_endpoint")
                    .ifPresent(endpoint ->
                            new TokenClient(requireIssuer()).revoke(endpoint, registration, tokens.refreshToken()));
        } catch (ApiException e) {
            LOG.warn(
                    "failed to revoke a refresh token subject={} reason={}", Json.quote(tokens.subject()), e.message());
        }
    }

    @Override
    public Optional<String> logoutUrl(Tokens tokens, String returnUri) {
        if (!settings.logoutAtProvider()) {
            return Optional.empty();
        }
        try {
            return Discovery.findEndpoint(
                            Discovery.toClientRegistration(requireIssuer(), settings), "end_session_endpoint")
                    .map(endpoint -> UriComponentsBuilder.fromUriString(endpoint)
                            .queryParam("id_token_hint", tokens.idToken())
                            .queryParam("client_id", UriUtils.encode(settings.clientId(), UTF_8))
                            .queryParam("post_logout_redirect_uri", UriUtils.encode(returnUri, UTF_8))
                            .build()
                            .toUriString());
        } catch (ApiException e) {
            LOG.warn(
                    "failed to sign out at the issuer subject={} reason={}", Json.quote(tokens.subject()), e.message());
            return Optional.empty();
        }
    }

    private static Tokens toTokens(
            String subject, OAuth2Token idToken, @Nullable OAuth2Token refreshToken, @Nullable String accessToken) {
        return new Tokens(
                subject,
                idToken.getTokenValue(),
                Objects.requireNonNull(idToken.getExpiresAt()),
                refreshToken == null ? "" : refreshToken.getTokenValue(),
                accessToken);
    }

    private Tokens exchangeCode(PendingLogin pending, OAuth2AuthorizationResponse response) {
        TrustedIssuer issuer = requireIssuer();
        ClientRegistration registration = Discovery.toClientRegistration(issuer, settings);
        OAuth2AuthorizationRequest request = authorizationRequestBuilder(
                        registration, pending.redirectUri(), pending.state())
                .attributes(Map.of(
                        OidcParameterNames.NONCE, pending.nonce(),
                        PkceParameterNames.CODE_VERIFIER, pending.codeVerifier()))
                .build();
        // The server identifies users by the ID token alone, so the UserInfo endpoint adds no claims.
        OidcAuthorizationCodeAuthenticationProvider provider = new OidcAuthorizationCodeAuthenticationProvider(
                new TokenClient(issuer)::exchangeCode, user -> new DefaultOidcUser(List.of(), user.getIdToken()));
        provider.setJwtDecoderFactory(client -> new IdTokenDecoder(issuer, client, clock));
        try {
            OAuth2LoginAuthenticationToken result =
                    (OAuth2LoginAuthenticationToken) provider.authenticate(new OAuth2LoginAuthenticationToken(
                            registration, new OAuth2AuthorizationExchange(request, response)));
            OidcUser user = (OidcUser)
                    Objects.requireNonNull(Objects.requireNonNull(result).getPrincipal());
            String accessToken = Objects.requireNonNull(result.getAccessToken()).getTokenValue();
            boolean isNeeded = result.getRefreshToken() == null && canConfirmAccount(issuer, registration, accessToken);
            return toTokens(user.getName(), user.getIdToken(), result.getRefreshToken(), isNeeded ? accessToken : null);
        } catch (OAuth2AuthenticationException e) {
            throw new ApiException(
                    Reason.UNAUTHORIZED,
                    "the response of " + settings.issuer() + " is invalid: " + TokenClient.formatError(e.getError()));
        }
    }

    /** The UserInfo endpoint is optional, and may be on a host that this server cannot reach. */
    private static boolean canConfirmAccount(
            TrustedIssuer issuer, ClientRegistration registration, String accessToken) {
        try {
            return isAccepted(issuer, registration, accessToken);
        } catch (ApiException e) {
            LOG.warn("a console session will last as long as its ID token reason={}", e.message());
            return false;
        }
    }

    private OAuth2AuthorizationResponse parseAuthorizationResponse(PendingLogin pending, Query query) {
        if (!query.firstValue("error").isBlank()) {
            OAuth2Error error = new OAuth2Error(query.firstValue("error"), query.firstValue("error_description"), null);
            throw new ApiException(
                    Reason.UNAUTHORIZED, settings.issuer() + " denied the login: " + TokenClient.formatError(error));
        }
        if (query.firstValue("code").isBlank()) {
            throw new ApiException(Reason.UNAUTHORIZED, settings.issuer() + " returned no authorization code");
        }
        return OAuth2AuthorizationResponse.success(query.firstValue("code"))
                .state(pending.state())
                .redirectUri(pending.redirectUri())
                .build();
    }

    private TrustedIssuer requireIssuer() {
        return requireIssuer(Reason.SERVICE_UNAVAILABLE);
    }

    private TrustedIssuer requireIssuer(Reason ifRemoved) {
        return issuers.get().stream()
                .filter(issuer -> issuer.url().equals(settings.issuer()))
                .findFirst()
                .orElseThrow(() -> new ApiException(
                        ifRemoved, settings.issuer() + " is no longer in the server's authentication configuration"));
    }

    private static OAuth2AuthorizationRequest.Builder authorizationRequestBuilder(
            ClientRegistration registration, String redirectUri, String state) {
        return OAuth2AuthorizationRequest.authorizationCode()
                .authorizationUri(
                        Objects.requireNonNull(registration.getProviderDetails().getAuthorizationUri()))
                .clientId(registration.getClientId())
                .scopes(registration.getScopes())
                .redirectUri(redirectUri)
                .state(state);
    }

    /** Spring Security expects the ID token to contain this hash of the nonce. */
    private static String hashNonce(String nonce) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(nonce.getBytes(US_ASCII));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
