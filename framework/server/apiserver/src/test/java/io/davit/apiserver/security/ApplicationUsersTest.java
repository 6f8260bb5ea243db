package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.saml2.provider.service.authentication.Saml2AssertionAuthentication;
import org.springframework.security.saml2.provider.service.authentication.Saml2ResponseAssertion;

class ApplicationUsersTest {

    @Test
    void usersOfDifferentProvidersNeverShareAName() {
        Stream<Authentication> users = Stream.of(
                local("1234"),
                local("github#1234"),
                local("#github#1234"),
                oauth2("github", "1234"),
                oauth2("gitlab", "1234"),
                oauth2("a", "b#c"),
                oauth2("a#b", "c"),
                oidc("https://login.example.com", "1234"),
                new Saml2AssertionAuthentication(
                        "1234",
                        Saml2ResponseAssertion.withResponseValue("response")
                                .nameId("1234")
                                .build(),
                        List.of(),
                        "okta"));

        assertThat(users.map(user -> new ApplicationUsers("app:")
                        .toCaller(user)
                        .orElseThrow()
                        .name()))
                .containsExactly(
                        "app:1234",
                        "app:#github#1234",
                        "app:##github#1234",
                        "app:github#1234",
                        "app:gitlab#1234",
                        "app:a#b#c",
                        "app:a%23b#c",
                        "app:https://login.example.com#1234",
                        "app:okta#1234");
    }

    private static Authentication local(String name) {
        return UsernamePasswordAuthenticationToken.authenticated(name, "", List.of());
    }

    private static Authentication oauth2(String registration, String id) {
        return new OAuth2AuthenticationToken(
                new DefaultOAuth2User(List.of(), Map.of("id", id), "id"), List.of(), registration);
    }

    private static Authentication oidc(String issuer, String subject) {
        OidcIdToken token = new OidcIdToken("token", Instant.EPOCH, Instant.MAX, Map.of("iss", issuer, "sub", subject));
        return new OAuth2AuthenticationToken(new DefaultOidcUser(List.of(), token), List.of(), "company");
    }
}
