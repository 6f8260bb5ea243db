package io.davit.apiserver.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.review.TokenReviewer.TokenUser;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.memory.MemoryStore;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnionAuthenticatorTest {

    private static final Authenticator SINGLE_TOKEN_AUTHENTICATOR =
            credentials -> credentials.token().equals("t") ? Identity.of(Caller.of("tina", "staff")) : null;

    @Test
    void usesFirstSuccessfulAuthenticator() {
        Authenticator second = credentials -> Identity.of(Caller.of("second"));

        assertThat(usernameOf("t", SINGLE_TOKEN_AUTHENTICATOR, second)).isEqualTo("tina");
        assertThat(usernameOf("x", SINGLE_TOKEN_AUTHENTICATOR, second)).isEqualTo("second");
        assertThat(usernameOf("x", SINGLE_TOKEN_AUTHENTICATOR, new AnonymousAuthenticator(path -> true)))
                .isNull();
    }

    @Test
    void splitsAuthorizationHeaderOnSingleSpace() {
        assertThat(usernameOf("t more", SINGLE_TOKEN_AUTHENTICATOR)).isEqualTo("tina");
        assertThat(usernameOf(" t", SINGLE_TOKEN_AUTHENTICATOR)).isNull();
        assertThat(usernameOf("\tt", SINGLE_TOKEN_AUTHENTICATOR)).isNull();
    }

    @Test
    void skipsAuthenticatorThatThrows() {
        Authenticator broken = credentials -> {
            throw new IllegalStateException("the directory is away");
        };
        assertThat(usernameOf("t", broken, SINGLE_TOKEN_AUTHENTICATOR)).isEqualTo("tina");
        assertThat(usernameOf("x", broken, SINGLE_TOKEN_AUTHENTICATOR)).isNull();
    }

    @Test
    void enforcesTokenAudiences() {
        Authenticator forVault = credentials -> new Identity(Caller.of("v"), List.of("vault", "safe"));
        UnionAuthenticator all = new UnionAuthenticator(List.of(SINGLE_TOKEN_AUTHENTICATOR, forVault));

        assertThat(all.review("x", List.of(), unused -> {})).isNull();
        assertThat(all.review("x", List.of("bank", "vault"), unused -> {}))
                .isEqualTo(new TokenUser(Caller.of("v", "system:authenticated"), List.of("vault")));
        assertThat(all.review("t", List.of("bank"), unused -> {})).isNull();
    }

    @Test
    void supportsBlockingAuthenticators() throws Exception {
        Authenticator badges = new Authenticator() {
            @Override
            public @Nullable Identity identify(Credentials credentials) {
                String badge = credentials.headers().getFirst("Badge");
                return badge == null || !Thread.currentThread().isVirtual() ? null : Identity.of(Caller.of(badge));
            }

            @Override
            public boolean waits(Credentials credentials) {
                return credentials.headers().containsHeader("Badge");
            }
        };
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        try (MemoryStore store = MemoryStore.create();
                DavitServer server =
                        DavitServer.start(DavitServerOptions.of(store, keyring).withAuthenticators(List.of(badges)));
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(ClientTls.trusting(List.of(keyring.authority()), null))
                        .build()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            server.url().resolve("/apis/authentication.k8s.io/v1/selfsubjectreviews"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"SelfSubjectReview\"}"));

            assertThat(client.send(request.build(), BodyHandlers.ofString()).body())
                    .contains("system:anonymous");
            assertThat(client.send(request.header("Badge", "bo").build(), BodyHandlers.ofString())
                            .body())
                    .contains("\"username\":\"bo\",\"groups\":[\"system:authenticated\"]");
        }
    }

    private static @Nullable String usernameOf(String token, Authenticator... all) {
        TokenUser tokenUser = new UnionAuthenticator(List.of(all)).review(token, List.of(), unused -> {});
        return tokenUser == null ? null : tokenUser.caller().name();
    }
}
