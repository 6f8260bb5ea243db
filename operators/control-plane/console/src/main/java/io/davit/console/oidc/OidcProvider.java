package io.davit.console.oidc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.apiserver.request.Query;
import io.davit.console.IdentityProvider;
import io.davit.console.oidc.PendingLogins.PendingLogin;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.security.crypto.keygen.Base64StringKeyGenerator;
import org.springframework.security.crypto.keygen.StringKeyGenerator;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.endpoint.PkceParameterNames;
import org.springframework.security.oauth2.core.oidc.endpoint.OidcParameterNames;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;

/**
 * Signs users in with the authorization code flow, protected by PKCE, a state and a nonce. The provider is a {@link
 * TrustedIssuer}, which verifies the ID token and maps it to a user.
 *
 * @see <a href="https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth">OpenID Connect Core</a>
 * @see <a href="https://www.rfc-editor.org/rfc/rfc7636">RFC 7636</a>
 */
public final class OidcProvider implements IdentityProvider {

    private static final StringKeyGenerator RANDOM =
            new Base64StringKeyGenerator(Base64.getUrlEncoder().withoutPadding());

    private final OidcSettings settings;
    private final Supplier<List<TrustedIssuer>> issuers;
    private final Clock clock;
    private final PendingLogins pendingLogins;

    /** @param issuers supplies the current issuers, which change when the authentication configuration is reloaded */
    public OidcProvider(OidcSettings settings, Supplier<List<TrustedIssuer>> issuers, Clock clock) {
        this.settings = settings;
        this.issuers = issuers;
        this.clock = clock;
        this.pendingLogins = new PendingLogins(clock);
    }

    @Override
    public String name() {
        return URI.create(settings.issuer()).getHost();
    }

    @Override
    public Redirect start(String redirectUri) {
        String state = RANDOM.generateKey();
        String nonce = RANDOM.generateKey();
        OAuth2AuthorizationRequest.Builder builder = request(
                        Discovery.registration(issuer(), settings), redirectUri, state)
                .additionalParameters(Map.of(OidcParameterNames.NONCE, hash(nonce)));
        OAuth2AuthorizationRequestCustomizers.withPkce().accept(builder);
        OAuth2AuthorizationRequest request = builder.build();
        String verifier = Objects.requireNonNull(request.getAttribute(PkceParameterNames.CODE_VERIFIER));
        return new Redirect(
                request.getAuthorizationRequestUri(),
                pendingLogins.encrypt(new PendingLogin(redirectUri, state, nonce, verifier)));
    }

    @Override
    public Login complete(String encrypted, Query query) {
        PendingLogin pending = pendingLogins.decrypt(encrypted);
        OAuth2AuthorizationResponse response = response(pending, query);
        TrustedIssuer issuer = issuer();
        ClientRegistration registration = Discovery.registration(issuer, settings);
        OAuth2AuthorizationRequest request = request(registration, pending.redirectUri(), pending.state())
                .attributes(Map.of(
                        OidcParameterNames.NONCE, pending.nonce(),
                        PkceParameterNames.CODE_VERIFIER, pending.codeVerifier()))
                .build();
        // The UserInfo endpoint is not called: the server identifies users by the ID token alone.
        OidcAuthorizationCodeAuthenticationProvider provider = new OidcAuthorizationCodeAuthenticationProvider(
                new TokenClient(issuer)::redeem, user -> new DefaultOidcUser(List.of(), user.getIdToken()));
        provider.setJwtDecoderFactory(client -> new IdTokenDecoder(issuer, client, clock));
        try {
            OAuth2LoginAuthenticationToken result =
                    (OAuth2LoginAuthenticationToken) provider.authenticate(new OAuth2LoginAuthenticationToken(
                            registration, new OAuth2AuthorizationExchange(request, response)));
            return new OidcLogin(Objects.requireNonNull(result), this::issuer, settings.logout(), clock);
        } catch (OAuth2AuthenticationException e) {
            throw new ApiException(
                    Reason.UNAUTHORIZED,
                    "the response of " + settings.issuer() + " is invalid: " + TokenClient.describe(e.getError()));
        }
    }

    /** Checks the state first, so that a link cannot make the console display an error of its choice. */
    private OAuth2AuthorizationResponse response(PendingLogin pending, Query query) {
        if (!query.first("state").equals(pending.state())) {
            throw new ApiException(
                    Reason.UNAUTHORIZED, "the response belongs to another login (its state differs); try again");
        }
        if (!query.first("error").isBlank()) {
            OAuth2Error error = new OAuth2Error(query.first("error"), query.first("error_description"), null);
            throw new ApiException(
                    Reason.UNAUTHORIZED, settings.issuer() + " denied the login: " + TokenClient.describe(error));
        }
        if (query.first("code").isBlank()) {
            throw new ApiException(Reason.UNAUTHORIZED, settings.issuer() + " returned no authorization code");
        }
        return OAuth2AuthorizationResponse.success(query.first("code"))
                .state(pending.state())
                .redirectUri(pending.redirectUri())
                .build();
    }

    private TrustedIssuer issuer() {
        return issuers.get().stream()
                .filter(issuer -> issuer.url().equals(settings.issuer()))
                .findFirst()
                .orElseThrow(() -> new ApiException(
                        Reason.SERVICE_UNAVAILABLE,
                        settings.issuer() + " is no longer in the server's authentication configuration"));
    }

    private static OAuth2AuthorizationRequest.Builder request(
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
    private static String hash(String nonce) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(nonce.getBytes(US_ASCII));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
