package io.davit.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.security.Authenticator;
import io.davit.apiserver.security.Identity;
import io.davit.certificate.TestCertificate;
import io.davit.model.meta.Meta;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.registry.extension.AdmissionRequest;
import io.davit.registry.extension.AdmissionStep;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class DavitServerAutoConfigurationTest {

    private static final String CONFIG_MAPS_PATH = "/api/v1/namespaces/default/configmaps";

    @TempDir
    Path tempDir;

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(DavitServerAutoConfiguration.class))
            .withPropertyValues("davit.server.port=0");

    @Test
    void startsAndStopsWithContextAndExposesHealthAndMetrics() {
        List<URI> address = new ArrayList<>();
        Path kubeconfig = tempDir.resolve("sub/kubeconfig");
        Path tokens = writeFile("tokens.csv", "janes-token,jane,u-1,\"system:masters\"\n");
        contextRunner
                .withPropertyValues("davit.server.kubeconfig=" + kubeconfig, "davit.server.token-auth-file=" + tokens)
                .run(context -> {
                    URI url = context.getBean(DavitServer.class).url();
                    address.add(url);
                    assertThat(url.getHost()).isEqualTo("127.0.0.1");
                    assertThat(kubeconfig).content().contains("server: " + url + "\n");
                    assertThat(send(context, null, "GET", CONFIG_MAPS_PATH, "").statusCode())
                            .isEqualTo(403);
                    assertThat(send(context, "janes-token", "GET", CONFIG_MAPS_PATH, "")
                                    .statusCode())
                            .isEqualTo(200);

                    assertThat(context.getBean(DavitServerHealthIndicator.class)
                                    .health()
                                    .getStatus())
                            .isEqualTo(Status.UP);
                    MeterRegistry meters = new SimpleMeterRegistry();
                    context.getBean(DavitServerMetrics.class).bindTo(meters);
                    assertThat(meters.get("davit.server.requests")
                                    .tag("outcome", "SUCCESS")
                                    .functionCounter()
                                    .count())
                            .isPositive();
                });
        assertThatThrownBy(() -> address.getFirst().toURL().openConnection().connect())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void servesAnSslBundleWithEmptyNames() {
        Security.removeProvider("DavitEmptyNames");

        assertServes(TestCertificate.ofKubebuilder());
    }

    /** Connects twice with TLS 1.2, because the second handshake resumes the session. */
    private void assertServes(TestCertificate certificate) {
        contextRunner
                .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
                .withPropertyValues(
                        "davit.server.ssl-bundle=api",
                        "spring.ssl.bundle.pem.api.keystore.certificate=file:"
                                + writeFile("tls.crt", certificate.pem()),
                        "spring.ssl.bundle.pem.api.keystore.private-key=file:"
                                + writeFile("tls.key", certificate.keyPem()))
                .run(context -> {
                    URI url = context.getBean(DavitServer.class).url();
                    SSLContext client = ClientTls.trusting(List.of(certificate.certificate()), null);
                    for (int connection = 0; connection < 2; connection++) {
                        try (SSLSocket socket =
                                (SSLSocket) client.getSocketFactory().createSocket(url.getHost(), url.getPort())) {
                            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
                            socket.startHandshake();
                            assertThat(socket.getSession().getPeerCertificates()[0])
                                    .isEqualTo(certificate.certificate());
                        }
                    }
                });
    }

    /** An application that provides its own beans. */
    @Configuration(proxyBeanMethods = false)
    static class CustomBeansConfiguration {

        @Bean
        Store store() {
            return MemoryStore.create();
        }

        @Bean
        Authenticator guests() {
            return credentials -> credentials.token().equals("guest") ? Identity.of(Caller.of("guest")) : null;
        }

        @Bean
        AdmissionStep author() {
            return new AdmissionStep() {
                @Override
                public void mutate(AdmissionRequest request) {
                    Meta.of(request.object()).label("author", request.user().name());
                }
            };
        }

        /** Denies the deletion of ConfigMaps, and delegates the rest to RBAC. */
        @Bean
        Authorizer authorizer(RbacAuthorizer rbac) {
            return new Authorizer() {
                @Override
                public Decision decide(User user, Action action) {
                    return action instanceof Action.OnResource on
                                    && on.resource().equals("configmaps")
                                    && on.verb().equals("delete")
                            ? new Decision.Deny("they stay")
                            : rbac.decide(user, action);
                }

                @Override
                public Rights rights(User user, String namespace) {
                    return rbac.rights(user, namespace);
                }
            };
        }

        @Bean
        DavitServerCustomizer tokens() {
            return options -> options.withAddress("localhost");
        }
    }

    @Test
    void usesCustomBeansFromApplicationContext() {
        contextRunner.withUserConfiguration(CustomBeansConfiguration.class).run(context -> {
            assertThat(context).hasSingleBean(Store.class);
            assertThat(context.getBean(DavitServer.class).url().getHost()).isEqualTo("localhost");
            HttpResponse<String> created =
                    send(context, "", "POST", CONFIG_MAPS_PATH, "{\"metadata\":{\"name\":\"mine\"}}");
            assertThat(created.body()).contains("\"author\":\"kubernetes-admin\"");
            assertThat(send(context, "", "DELETE", CONFIG_MAPS_PATH + "/mine", "")
                            .body())
                    .contains("they stay");
            assertThat(send(context, "", "GET", CONFIG_MAPS_PATH + "/mine", "").statusCode())
                    .isEqualTo(200);
            assertThat(send(context, "guest", "GET", CONFIG_MAPS_PATH, "").body())
                    .contains("User \\\"guest\\\" cannot list");
        });
    }

    @Test
    void persistsObjectsInDataDirectoryAcrossRestarts() {
        ApplicationContextRunner keeping =
                contextRunner.withPropertyValues("davit.server.data=" + tempDir.resolve("data"));
        keeping.run(context -> {
            send(context, "", "POST", CONFIG_MAPS_PATH, "{\"metadata\":{\"name\":\"kept\"}}");
            keeping.run(second -> assertThat(analyzeStartupFailure(second).getDescription())
                    .contains("is in use by another Davit")
                    .contains("choose another directory with davit.server.data"));
        });
        keeping.run(context -> assertThat(
                        send(context, "", "GET", CONFIG_MAPS_PATH + "/kept", "").statusCode())
                .isEqualTo(200));
    }

    @Test
    void reportsTheInvalidFileAndProperty() {
        contextRunner
                .withPropertyValues("davit.server.token-auth-file=" + tempDir.resolve("none.csv"))
                .run(context -> {
                    assertThat(analyzeStartupFailure(context).getDescription())
                            .isEqualTo("The API server cannot start: the token file " + tempDir.resolve("none.csv")
                                    + " does not exist.");
                    assertThat(analyzeStartupFailure(context).getAction())
                            .startsWith("Correct davit.server.token-auth-file");
                });
    }

    @Test
    void reportsAPortInUse() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            contextRunner
                    .withPropertyValues("davit.server.port=" + other.getLocalPort())
                    .run(context -> {
                        assertThat(analyzeStartupFailure(context).getDescription())
                                .startsWith("The API server cannot listen on 127.0.0.1, port " + other.getLocalPort()
                                        + ": ")
                                .contains("Address already in use");
                        assertThat(analyzeStartupFailure(context).getAction()).contains("davit.server.port");
                    });
        }
    }

    @Test
    void keepsYesterdaysHistoryUnlessTheStoreIsSmallOrFull() {
        assertThat(StateLocations.Engine.values())
                .filteredOn(engine ->
                        DavitServerProperties.defaultRetention(engine, false).toHours() == 48)
                .containsExactlyInAnyOrder(StateLocations.Engine.EMBEDDED, StateLocations.Engine.POSTGRESQL);
        assertThat(DavitServerProperties.defaultRetention(StateLocations.Engine.EMBEDDED, true))
                .hasMinutes(5);
    }

    @Test
    void rejectsInvalidPropertyValues() {
        for (String problem : List.of("port=70000", "keep-history=0s", "event-ttl=-1h")) {
            contextRunner
                    .withPropertyValues("davit.server." + problem)
                    .run(context -> assertThat(context)
                            .getFailure()
                            .rootCause()
                            .hasMessageStartingWith("davit.server." + problem.replaceFirst("=.*", " must be ")));
        }
    }

    @Test
    void doesNotStartServerWhenDisabled() {
        contextRunner
                .withPropertyValues("davit.server.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(DavitServer.class));
    }

    private static FailureAnalysis analyzeStartupFailure(AssertableApplicationContext context) {
        Throwable failure = Objects.requireNonNull(context.getStartupFailure());
        return Objects.requireNonNull(new StartFailure.Analyzer().analyze(failure));
    }

    /** @param token null for an anonymous request; empty for the administrator's certificate */
    private static HttpResponse<String> send(
            ApplicationContext context, @Nullable String token, String method, String path, String body)
            throws IOException, InterruptedException {
        Keyring keyring = context.getBean(Keyring.class);
        Credential credential = "".equals(token) ? keyring.administrator() : null;
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        context.getBean(DavitServer.class).url().resolve(path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (token != null && !token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), credential))
                .build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private Path writeFile(String name, String text) {
        try {
            return Files.writeString(tempDir.resolve(name), text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
