package io.davit.console.oidc;

import com.nimbusds.jwt.SignedJWT;
import io.davit.apiserver.jwt.InvalidTokenException;
import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.request.Caller;
import java.text.ParseException;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenDecoderFactory;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/**
 * Decodes ID tokens. The issuer's JWT authenticator verifies the signature and applies its rules, and Spring Security
 * adds the checks of an OpenID Connect client. Failures are thrown as {@link ApiException}.
 */
final class IdTokenDecoder implements JwtDecoder {

    private final TrustedIssuer issuer;
    private final OidcIdTokenValidator validator;

    IdTokenDecoder(TrustedIssuer issuer, ClientRegistration registration, Clock clock) {
        this.issuer = issuer;
        this.validator = new OidcIdTokenValidator(registration);
        validator.setClock(clock);
    }

    @Override
    public Jwt decode(String token) {
        verify(issuer, token);
        return decodeUnverified(token);
    }

    /** Verifies a token as the API server does, and returns its user. */
    static Caller verify(TrustedIssuer issuer, String token) {
        try {
            return issuer.authenticate(token);
        } catch (InvalidTokenException e) {
            throw e.isTemporary()
                    ? new ApiException(Reason.SERVICE_UNAVAILABLE, "cannot verify the ID token: " + e.getMessage())
                    : unauthorized(e.getMessage());
        }
    }

    /** Applies only the client's checks, which need no keys. */
    Jwt decodeUnverified(String token) {
        Jwt jwt;
        try {
            SignedJWT parsed = SignedJWT.parse(token);
            Map<String, Object> claims = OidcIdTokenDecoderFactory.createDefaultClaimTypeConverter()
                    .convert(parsed.getJWTClaimsSet().getClaims());
            jwt = Jwt.withTokenValue(token)
                    .headers(headers -> headers.putAll(parsed.getHeader().toJSONObject()))
                    .claims(all -> all.putAll(claims))
                    .build();
        } catch (ParseException | IllegalArgumentException e) {
            throw unauthorized(e.getMessage());
        }
        OAuth2TokenValidatorResult result = validator.validate(jwt);
        if (result.hasErrors()) {
            throw unauthorized(
                    result.getErrors().stream().map(OAuth2Error::getDescription).collect(Collectors.joining("; ")));
        }
        return jwt;
    }

    private static ApiException unauthorized(@Nullable String reason) {
        return new ApiException(Reason.UNAUTHORIZED, "the ID token was rejected: " + reason);
    }
}
