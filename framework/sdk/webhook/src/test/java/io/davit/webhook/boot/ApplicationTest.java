package io.davit.webhook.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.certificate.TestCertificate;
import io.davit.operator.Check;
import io.davit.operator.Webhook;
import io.davit.webhook.ApiServer;
import io.davit.webhook.Boat;
import io.davit.webhook.BoatV2;
import io.davit.webhook.BoatVersions;
import io.davit.webhook.Boats;
import io.davit.webhook.GeneratedInstallation;
import io.davit.webhook.Webhooks;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** Tests an application, installed or outside a cluster, from its beans to the responses that users get. */
@Timeout(120)
class ApplicationTest {

    private final ApiServer server = new ApiServer();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @BeforeEach
    void start() {
        server.installCrds(Boat.class, BoatV2.class);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Starts a process outside the cluster, which has the credentials of its developer. */
    private ConfigurableApplicationContext startApplication(Class<?>... beans) {
        return buildApplication(beans).run();
    }

    private SpringApplicationBuilder buildApplication(Class<?>... beans) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=harbour", "davit.webhook.start-timeout=60s")
                .initializers(context -> {
                    GenericApplicationContext beanFactory = (GenericApplicationContext) context;
                    beanFactory.registerBean(Config.class, server::config);
                    Stream.of(beans).forEach(beanFactory::registerBean);
                });
    }

    private static Boat newBoat(String name, int length) {
        Boat boat = new Boat();
        boat.getMetadata().setName(name);
        boat.getMetadata().setNamespace("default");
        boat.setSpec(new Boat.Spec("Ada", length, null, null));
        return boat;
    }

    @Test
    void servesValidatingMutatingAndConversionWebhooks() {
        KubernetesClient client = server.client();
        try (ConfigurableApplicationContext application = GeneratedInstallation.of(
                        server, Boats.class, BoatVersions.class)
                .application()
                .sources(SimpleMeterRegistry.class)
                .run()) {
            client.resource(newBoat("ada", 9)).create();
            BoatV2 stored = client.resources(BoatV2.class)
                    .inNamespace("default")
                    .withName("ada")
                    .get();
            assertThat(stored.getSpec()).isEqualTo(new BoatV2.Spec("Ada", new BoatV2.Size(9), "white", null));

            assertThatThrownBy(() -> client.resource(newBoat("eve", 101)).create())
                    .hasMessageContaining("admission webhook \"boats.harbour.example.com\" denied the request: "
                            + "spec.length: no berth is longer than 100, not 101");
            // A bug in a check must not block all writes.
            assertThat(client.resource(newBoat("bug", 99)).create()).isNotNull();

            assertThat(application
                            .getBean(MeterRegistry.class)
                            .get("controller.runtime.webhook.latency")
                            .tags("webhook", "boats.harbour.example.com", "verdict", "refused")
                            .timer()
                            .count())
                    .isEqualTo(1);
        }
    }

    @Test
    void servesAndPublishesACertificateWithEmptyNames(@TempDir Path directory) throws IOException {
        TestCertificate selfSigned = TestCertificate.ofKubebuilder();
        Files.writeString(directory.resolve("tls.crt"), selfSigned.pem());
        Files.writeString(directory.resolve("ca.crt"), selfSigned.pem());
        Files.writeString(directory.resolve("tls.key"), selfSigned.keyPem());
        KubernetesClient client = server.client();

        try (ConfigurableApplicationContext ignored = buildApplication(Boats.class, BoatVersions.class)
                .run("--davit.webhook.certificates=file:" + directory)) {
            client.resource(newBoat("unnamed", 9)).create();

            assertThat(client.resources(BoatV2.class)
                            .inNamespace("default")
                            .withName("unnamed")
                            .require()
                            .getSpec())
                    .isEqualTo(new BoatV2.Spec("Ada", new BoatV2.Size(9), "white", null));
            assertThatThrownBy(() -> client.resource(newBoat("long", 101)).create())
                    .hasMessageContaining("no berth is longer than 100");
            assertThat(client.admissionRegistration()
                            .v1()
                            .validatingWebhookConfigurations()
                            .list()
                            .getItems())
                    .flatExtracting(ValidatingWebhookConfiguration::getWebhooks)
                    .extracting(webhook -> webhook.getClientConfig().getCaBundle())
                    .containsOnly(
                            Base64.getEncoder().encodeToString(selfSigned.pem().getBytes(StandardCharsets.US_ASCII)));
        }
        assertThat(client.resource(newBoat("long", 101)).create()).isNotNull();
    }

    @Test
    @Tag("e2e")
    void kubectlShowsTheDenial() throws IOException, InterruptedException {
        try (ConfigurableApplicationContext ignored = GeneratedInstallation.of(server, Boats.class, BoatVersions.class)
                .start()) {
            assertKubectlIsDenied();
        }
    }

    private void assertKubectlIsDenied() throws IOException, InterruptedException {
        Config config = server.config();
        Process process = new ProcessBuilder(
                        "kubectl",
                        "--kubeconfig=/dev/null",
                        "--server=" + config.getMasterUrl(),
                        "--token=" + config.getOauthToken(),
                        "--insecure-skip-tls-verify",
                        "create",
                        "-f",
                        "-")
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().write("""
                apiVersion: harbour.example.com/v1
                kind: Boat
                metadata: {name: eve, namespace: default}
                spec: {name: Eve, length: 200}
                """.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("The Boat \"eve\" is invalid: spec.length: no berth is longer than 100, not 200\n");
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void takesOverTheConversionOnlyWhenTheInstalledOperatorHasStopped() {
        KubernetesClient client = server.client();
        var crd = client.apiextensions().v1().customResourceDefinitions().withName("boats.harbour.example.com");
        crd.patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"spec": {"conversion": {"strategy": "Webhook", "webhook": {"conversionReviewVersions": ["v1"],
                 "clientConfig": {"url": null, "service": {"namespace": "default", "name": "installed"}, "caBundle": "%s"}}}}}
                """.formatted(Base64.getEncoder()
                .encodeToString(TestCertificate.ofKubebuilder().pem().getBytes(StandardCharsets.US_ASCII))));
        var endpoints = client.resource("""
                apiVersion: discovery.k8s.io/v1
                kind: EndpointSlice
                metadata: {name: installed, namespace: default, labels: {kubernetes.io/service-name: installed}}
                addressType: IPv4
                endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}}]
                """);
        endpoints.create();

        assertThatThrownBy(
                        () -> startApplication(Boats.class, BoatVersions.class).close())
                .rootCause()
                .hasMessageContaining(
                        "The installed operator serves these webhooks, behind the Service default/installed");
        assertThat(crd.require()
                        .getSpec()
                        .getConversion()
                        .getWebhook()
                        .getClientConfig()
                        .getUrl())
                .isNull();

        endpoints.delete();
        try (ConfigurableApplicationContext ignored = startApplication(Boats.class, BoatVersions.class)) {
            assertThat(crd.require()
                            .getSpec()
                            .getConversion()
                            .getWebhook()
                            .getClientConfig()
                            .getUrl())
                    .isNotNull();
        }
    }

    @Test
    void doesNotStartServerWithoutWebhooks() {
        try (ConfigurableApplicationContext application = startApplication()) {
            assertThat(application.getBean(Webhooks.class).isRunning()).isFalse();
        }
    }

    @Webhook(name = "logins")
    static class Logins {

        @Check
        void all(TokenReview review) {}
    }

    @Test
    void failsStartupForWebhookOnTokenReview() {
        assertThatThrownBy(() -> startApplication(Logins.class).close())
                .hasRootCauseInstanceOf(io.davit.operator.runtime.boot.StartFailure.class)
                .rootCause()
                .hasMessageContaining("Logins.all: webhooks cannot intercept TokenReview");
    }
}
