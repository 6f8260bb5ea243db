package io.davit.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.DavitServer;
import io.davit.pki.ClientTls;
import io.davit.pki.Keyring;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UserDetailsRepositoryReactiveAuthenticationManager;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.ReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtReactiveAuthenticationManager;
import reactor.core.publisher.Mono;

/** Authentication with an application's own Spring Security beans. */
class AuthenticationManagerTest {

    private static final String BEAN_NAME_PROPERTY_PREFIX = "davit.server.authentication-manager.bean-name=";
    private static final String UNAUTHORIZED_STATUS_JSON = "\"code\":401";

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(DavitServerAutoConfiguration.class))
            .withPropertyValues("davit.server.port=0");

    @Configuration(proxyBeanMethods = false)
    static class PasswordAuthenticationConfiguration {

        @Bean
        ReactiveUserDetailsService users() {
            return new MapReactiveUserDetailsService(
                    User.withUsername("jane")
                            .password("{noop}pass:wörd")
                            .roles("DEV")
                            .build(),
                    User.withUsername("joe")
                            .password("{noop}secret")
                            .disabled(true)
                            .build());
        }

        @Bean
        ReactiveAuthenticationManager apiUsers(ReactiveUserDetailsService users) {
            return new UserDetailsRepositoryReactiveAuthenticationManager(users);
        }
    }

    @Test
    void ignoresAuthenticationManagerWithoutBeanNameProperty() {
        contextRunner
                .withUserConfiguration(PasswordAuthenticationConfiguration.class)
                .run(context -> assertThat(whoAmI(context, basicAuthHeader("jane:pass:wörd")))
                        .contains("User \\\"system:anonymous\\\" cannot"));
    }

    @Test
    void authenticatesPasswords() {
        contextRunner
                .withUserConfiguration(PasswordAuthenticationConfiguration.class)
                .withPropertyValues(BEAN_NAME_PROPERTY_PREFIX + "apiUsers")
                .run(context -> {
                    assertThat(whoAmI(context, basicAuthHeader("jane:pass:wörd")))
                            .contains("\"username\":\"app:jane\"")
                            .contains("\"groups\":[\"app:ROLE_DEV\",\"system:authenticated\"]");
                    for (String problem : List.of(
                            basicAuthHeader("jane:wrong"),
                            basicAuthHeader("joe:secret"),
                            basicAuthHeader("jane"),
                            "Basic %",
                            "Bearer jane")) {
                        assertThat(whoAmI(context, problem)).as(problem).contains(UNAUTHORIZED_STATUS_JSON);
                    }
                    assertThat(whoAmI(context, "")).contains("system:anonymous");
                });
    }

    @Test
    void authenticatesBearerTokens() {
        ReactiveAuthenticationManager jwts = new JwtReactiveAuthenticationManager(token -> token.equals("janes")
                ? Mono.just(Jwt.withTokenValue(token)
                        .header("alg", "RS256")
                        .subject("jane")
                        .claim("scope", "deploy")
                        .build())
                : Mono.error(new BadJwtException("unknown")));
        runnerWith(jwts)
                .withPropertyValues("davit.server.authentication-manager.prefix=")
                .run(context -> {
                    assertThat(whoAmI(context, "Bearer janes"))
                            .contains("\"username\":\"jane\"")
                            .contains("\"groups\":[\"SCOPE_deploy\",\"system:authenticated\"]");
                    assertThat(whoAmI(context, "Bearer other")).contains(UNAUTHORIZED_STATUS_JSON);
                    assertThat(whoAmI(context, basicAuthHeader("jane:janes"))).contains(UNAUTHORIZED_STATUS_JSON);
                });
    }

    @Test
    void acceptsOnlyAnAuthenticatedUserWithAName() {
        ReactiveAuthenticationManager odd = request -> switch (request.getName()) {
            case "unchanged" -> Mono.just(request);
            case "anonymous" ->
                Mono.just(
                        new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("GUEST")));
            case "nameless" -> Mono.just(new TestingAuthenticationToken("", "", "DEV"));
            case "unavailable" -> Mono.error(new AuthenticationServiceException("the directory is unavailable"));
            default -> Mono.empty();
        };
        runnerWith(odd).run(context -> {
            for (String name : List.of("unchanged", "anonymous", "nameless", "unavailable", "empty")) {
                assertThat(whoAmI(context, basicAuthHeader(name + ":x")))
                        .as(name)
                        .contains(UNAUTHORIZED_STATUS_JSON);
            }
        });
    }

    @Test
    void cachesSuccessfulAuthenticationForTenSeconds() {
        AtomicInteger calls = new AtomicInteger();
        Instant start = Instant.now();
        AtomicReference<Instant> now = new AtomicReference<>(start);
        InstantSource time = now::get;
        runnerWith(unused -> Mono.just(new TestingAuthenticationToken("call-" + calls.incrementAndGet(), "", "DEV")))
                .withBean(Clock.class, () -> time.withZone(ZoneOffset.UTC))
                .run(context -> {
                    assertThat(whoAmI(context, "Bearer a")).contains("app:call-1");
                    assertThat(whoAmI(context, "Bearer a")).contains("app:call-1");
                    assertThat(whoAmI(context, "Bearer b")).contains("app:call-2");
                    now.set(start.plusSeconds(11));
                    assertThat(whoAmI(context, "Bearer a")).contains("app:call-3");
                });
    }

    @Test
    void listsCandidatesIfTheBeanIsMissingOrOfAnotherType() {
        for (String name : List.of("none", "users")) {
            contextRunner
                    .withUserConfiguration(PasswordAuthenticationConfiguration.class)
                    .withPropertyValues(BEAN_NAME_PROPERTY_PREFIX + name)
                    .run(context -> {
                        FailureAnalysis analysis = Objects.requireNonNull(new StartFailure.Analyzer()
                                .analyze(Objects.requireNonNull(context.getStartupFailure())));
                        assertThat(analysis.getDescription())
                                .contains("no ReactiveAuthenticationManager bean named \"" + name + "\"");
                        assertThat(analysis.getAction()).endsWith("bean-name to one of: apiUsers.");
                    });
        }
    }

    private ApplicationContextRunner runnerWith(ReactiveAuthenticationManager manager) {
        return contextRunner
                .withBean("manager", ReactiveAuthenticationManager.class, () -> manager)
                .withPropertyValues(BEAN_NAME_PROPERTY_PREFIX + "manager");
    }

    private static String basicAuthHeader(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    private static String whoAmI(ApplicationContext context, String authorization)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(context.getBean(DavitServer.class)
                        .url()
                        .resolve("/apis/authentication.k8s.io/v1/selfsubjectreviews"))
                .header("Authorization", authorization)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(
                        List.of(context.getBean(Keyring.class).authority()), null))
                .build()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
