package io.davit.apiserver.security;

import java.util.Objects;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken;
import org.springframework.security.oauth2.core.ClaimAccessor;
import org.springframework.security.saml2.provider.service.authentication.Saml2AssertionAuthentication;
import org.springframework.util.ClassUtils;

/** Tells which identity provider has named a user. The modules of Spring Security that it knows are optional. */
final class IdentityProviders {

    private static final boolean HAS_OAUTH2 = isPresent("oauth2.core.ClaimAccessor");
    private static final boolean HAS_OAUTH2_CLIENT =
            isPresent("oauth2.client.authentication.OAuth2AuthenticationToken");
    private static final boolean HAS_SAML =
            isPresent("saml2.provider.service.authentication.Saml2AssertionAuthentication");

    private IdentityProviders() {}

    /**
     * Returns the issuer of the user's token, which is the same for a login and for a bearer token, or else the ID of the
     * provider's registration. Returns an empty string for the application's own users.
     */
    static String of(Authentication user) {
        if (HAS_OAUTH2 && user.getPrincipal() instanceof ClaimAccessor token && token.hasClaim("iss")) {
            return Objects.requireNonNullElse(token.getClaimAsString("iss"), "");
        }
        if (HAS_OAUTH2_CLIENT && user instanceof OAuth2AuthenticationToken login) {
            return login.getAuthorizedClientRegistrationId();
        }
        if (HAS_SAML && user instanceof Saml2AssertionAuthentication login) {
            return login.getRelyingPartyRegistrationId();
        }
        return "";
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent("org.springframework.security." + name, IdentityProviders.class.getClassLoader());
    }
}
