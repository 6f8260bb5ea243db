package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Check;
import io.davit.operator.Conversion;
import io.davit.operator.Stalled;
import io.davit.operator.Webhook;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

/** Runs operator tests with {@code davit.test.kubeconfig}, and inspects what they leave in the cluster. */
@Tag("e2e")
class ExistingClusterTest {

    private static final String KUBECONFIG_PROPERTY = "davit.test.kubeconfig";
    private static final String TIMEOUT_PROPERTY = "davit.test.timeout";
    private static final String FORBIDDEN_CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: forbidden}";

    private final RunningDavit davit = RunningDavit.start(Clock.systemUTC(), true, UnaryOperator.identity());
    private final KubernetesClient client = davit.client();

    @Group("given.davit.test")
    @Version("v1")
    public static class Rope extends CustomResource<Rope.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(int centimeters) {}
    }

    @Group("given.davit.test")
    @Version(value = "v2", storage = false)
    @Kind("Rope")
    public static class RopeV2 extends CustomResource<RopeV2.Spec, Void> implements Namespaced {
        private static final long serialVersionUID = 1;

        public record Spec(int meters) {}
    }

    static class RopeVersions implements Conversion<Rope, RopeV2> {
        @Override
        public RopeV2 fromStored(Rope stored) {
            RopeV2 rope = new RopeV2();
            rope.setSpec(new RopeV2.Spec(stored.getSpec().centimeters() / 100));
            return rope;
        }

        @Override
        public Rope toStored(RopeV2 other) {
            Rope rope = new Rope();
            rope.setSpec(new Rope.Spec(other.getSpec().meters() * 100));
            return rope;
        }
    }

    @Webhook(name = "names")
    static class Names {
        @Check
        void name(ConfigMap map) {
            if (map.getMetadata().getName().equals("forbidden")) {
                throw new Stalled("Forbidden", "this name is reserved");
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({RopeVersions.class, Names.class})
    static class Application {}

    @OperatorTest
    @ContextConfiguration(classes = Application.class)
    static class Admitting {
        @Test
        void theWebhookDeniesAReservedName(TestCluster cluster) {
            assertThatThrownBy(() -> cluster.apply(FORBIDDEN_CONFIG_MAP)).hasMessageContaining("this name is reserved");
        }
    }

    @OperatorTest
    @ContextConfiguration(classes = Application.class)
    static class Converting {
        @Test
        void theWebhookConvertsBetweenVersions(TestCluster cluster) {
            cluster.apply("apiVersion: given.davit.test/v2\nkind: Rope\nmetadata: {name: line}\nspec: {meters: 3}");
            assertThat(cluster.get(Rope.class, "line").getSpec().centimeters()).isEqualTo(300);
        }
    }

    /** Has its own context, because Spring does not load a context again that has failed. */
    @TestPropertySource(properties = "context=failing")
    static class FailingToStart extends Admitting {}

    @BeforeEach
    void writeKubeconfigAndSetProperty(@TempDir Path directory) throws IOException {
        SharedCluster.stop();
        Config config = davit.config("admin");
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), """
                current-context: given
                clusters: [{name: given, cluster: {server: "%s", certificate-authority-data: %s}}]
                users: [{name: admin, user: {token: "%s"}}]
                contexts: [{name: given, context: {cluster: given, user: admin}}]
                """.formatted(
                        config.getMasterUrl(), config.getCaCertData(), config.getOauthToken()));
        System.setProperty(KUBECONFIG_PROPERTY, kubeconfig.toString());
    }

    @AfterEach
    void tearDown() {
        List.of(KUBECONFIG_PROPERTY, TIMEOUT_PROPERTY, TestSettings.WEBHOOK_ADDRESS_PROPERTY)
                .forEach(System::clearProperty);
        SharedCluster.stop();
        davit.close();
    }

    private static List<String> runAndCollectFailures(Class<?> test, Map<String, String> properties) {
        properties.forEach(System::setProperty);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request().selectors(selectClass(test)).build(), listener);
        assertThat(listener.getSummary().getTestsStartedCount()).isPositive();
        return listener.getSummary().getFailures().stream()
                .map(failure -> String.valueOf(failure.getException().getMessage()))
                .toList();
    }

    @Test
    void callsWebhooksAndUnregistersThem() {
        assertThat(runAndCollectFailures(Admitting.class, Map.of())).isEmpty();
        assertThat(runAndCollectFailures(Converting.class, Map.of(TestSettings.WEBHOOK_ADDRESS_PROPERTY, "localhost")))
                .isEmpty();

        var admission = client.admissionRegistration().v1();
        assertThat(admission.validatingWebhookConfigurations().list().getItems())
                .isEmpty();
        assertThat(admission.mutatingWebhookConfigurations().list().getItems()).isEmpty();
        assertThat(client.resources(CustomResourceDefinition.class).list().getItems())
                .allMatch(CustomResourceDefinition::isMarkedForDeletion);
    }

    @Test
    void doesNotOverwriteConversionConfigOfExistingCrd() {
        CustomResourceDefinition crd =
                CrdGenerator.of(List.of(Rope.class, RopeV2.class)).getFirst();
        CustomResourceDefinition installed = client.resource(crd).create();

        assertThat(runAndCollectFailures(Admitting.class, Map.of())).isEmpty();

        assertThat(client.resource(crd).get().getSpec()).isEqualTo(installed.getSpec());
    }

    @Test
    void failsWithTheCauseIfWebhooksCannotBeRegistered() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String address = "127.0.0.1:" + taken.getLocalPort();

            assertThat(runAndCollectFailures(
                            FailingToStart.class,
                            Map.of(TestSettings.WEBHOOK_ADDRESS_PROPERTY, address, TIMEOUT_PROPERTY, "2s")))
                    .singleElement()
                    .asString()
                    .contains(
                            "webhooks were not registered",
                            "" + taken.getLocalPort(),
                            "Set -Ddavit.test.webhook-address");
        }
    }

    @Test
    void disablesWebhooksIfTheAddressIsNone() {
        assertThat(runAndCollectFailures(Admitting.class, Map.of(TestSettings.WEBHOOK_ADDRESS_PROPERTY, "none")))
                .singleElement()
                .asString()
                .contains("Expecting code to raise a throwable");
    }
}
