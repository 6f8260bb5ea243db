package io.davit.operator.runtime;

import static io.davit.operator.Resources.labels;
import static io.davit.operator.Resources.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Reported;
import io.davit.operator.runtime.api.ObservedMeta;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.UrlResource;

class WebPagesTest {

    @Group("example.com")
    @Version("v1")
    public static class WebPage extends CustomResource<WebPage.Spec, WebPage.Status> implements Namespaced {
        public record Spec(String html, @Nullable String host) {}

        public record Status(String url) {}
    }

    @Operator
    static class WebPages {
        @Desired
        ConfigMap html(WebPage page) {
            return new ConfigMapBuilder()
                    .addToData("index.html", page.getSpec().html())
                    .build();
        }

        @Desired
        Deployment server(WebPage page, ConfigMap html) {
            return new DeploymentBuilder()
                    .withNewSpec()
                    .withNewSelector()
                    .withMatchLabels(labels(page))
                    .endSelector()
                    .withNewTemplate()
                    .withNewMetadata()
                    .withLabels(labels(page))
                    .endMetadata()
                    .withNewSpec()
                    .addNewContainer()
                    .withName("nginx")
                    .withImage("nginx:1.29")
                    .endContainer()
                    .addNewVolume()
                    .withName("html")
                    .withNewConfigMap()
                    .withName(name(html))
                    .endConfigMap()
                    .endVolume()
                    .endSpec()
                    .endTemplate()
                    .endSpec()
                    .build();
        }

        @Desired
        Optional<Service> address(WebPage page) {
            return Optional.ofNullable(page.getSpec().host())
                    .map(any -> new ServiceBuilder()
                            .withNewSpec()
                            .withSelector(labels(page))
                            .addNewPort()
                            .withPort(80)
                            .endPort()
                            .endSpec()
                            .build());
        }

        @Reported
        WebPage.Status status(WebPage page, ConfigMap html) {
            return new WebPage.Status("http://" + name(html));
        }
    }

    private static TestServer server;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(WebPage.class);
        application = server.startApplication(
                List.of(WebPages.class),
                "davit.management-server.enabled=true",
                "server.address=127.0.0.1",
                "management.endpoints.web.exposure.include=operators");
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    private static WebPage newPage(String name, String html, @Nullable String host) {
        WebPage page = new WebPage();
        page.getMetadata().setName(name);
        page.getMetadata().setNamespace("default");
        page.setSpec(new WebPage.Spec(html, host));
        return page;
    }

    @Test
    void createsAndUpdatesDependents() throws Exception {
        server.client().resource(newPage("hello", "Ahoy", "a.example.com")).serverSideApply();

        assertThat(server.awaitObject(ConfigMap.class, "hello", any -> true).getData())
                .containsEntry("index.html", "Ahoy");
        server.awaitObject(Deployment.class, "hello", any -> true);
        Service service = server.awaitObject(Service.class, "hello", any -> true);
        WebPage waiting = server.awaitObject(WebPage.class, "hello", each -> each.getStatus() != null);
        assertThat(((ObservedMeta) waiting.getMetadata()).conditions()).anySatisfy(ready -> {
            assertThat(ready.getType()).isEqualTo("Ready");
            assertThat(ready.getStatus()).isEqualTo("False");
            assertThat(ready.getMessage()).contains("Deployment default/hello");
        });

        server.client().resource(newPage("hello", "Moin", null)).serverSideApply();
        server.awaitObject(
                ConfigMap.class, "hello", map -> "Moin".equals(map.getData().get("index.html")));
        TestServer.await(
                "the service is gone", () -> server.client().resource(service).get() == null);

        Operators operators = application.getBean(Operators.class);
        TestServer.await("quiet", operators::isIdle);
        assertThat(operators.explain("default", "webpages.example.com", "default/hello"))
                .hasValueSatisfying(reason -> {
                    assertThat(reason.trigger()).isEqualTo("WebPage changed");
                    assertThat(reason.actions())
                            .extracting(action -> action.verb() + " " + action.object())
                            .containsExactly("changed ConfigMap default/hello", "deleted Service default/hello");
                    assertThat(reason.observed()).containsKey("html");
                    assertThat(reason.waitingFor()).singleElement().asString().contains("Deployment default/hello");
                });
    }

    @Test
    void listsOperatorsAndExplainsResourceInActuatorEndpoint() throws Exception {
        server.client().resource(newPage("listed", "Hello", null)).create();
        server.awaitObject(ConfigMap.class, "listed", any -> true);
        TestServer.await("idle operators", application.getBean(Operators.class)::isIdle);

        assertThat(readEndpoint("")).contains("\"leader\":true", "\"name\":\"webpages.example.com\"");
        assertThat(readEndpoint("/webpages.example.com/default/listed"))
                .contains("WebPage default/listed", "Deployment default/listed");
        assertThatThrownBy(() -> readEndpoint("/unknown/default/listed")).isInstanceOf(FileNotFoundException.class);
    }

    private static String readEndpoint(String path) throws IOException {
        String port = application.getEnvironment().getRequiredProperty("local.management.port");
        return new UrlResource("http://127.0.0.1:" + port + "/actuator/operators" + path)
                .getContentAsString(StandardCharsets.UTF_8);
    }

    @Test
    void recordsReconcileEventsWhenAnnotated() throws Exception {
        WebPage page = newPage("told", "Ahoy", null);
        page.getMetadata().setAnnotations(Map.of("davit.io/explain", "true"));
        server.client().resource(page).serverSideApply();
        server.awaitObject(WebPage.class, "told", each -> each.getStatus() != null);

        page.setSpec(new WebPage.Spec("Moin", null));
        server.client().resource(page).serverSideApply();

        TestServer.await(
                "the change is told", () -> reconcileEventMessages().anyMatch(each -> each.contains("Difference")));
        assertThat(reconcileEventMessages())
                .anySatisfy(message -> assertThat(message)
                        .startsWith("Trigger: ")
                        .contains("\nDifference: ConfigMap default/told in data.index.html\n")
                        .contains("\nDecision: html changed ConfigMap default/told\n")
                        .contains("\nWaiting for: "))
                .noneMatch(message -> message.contains("Moin") || message.contains("default/hello"));
    }

    private static Stream<String> reconcileEventMessages() {
        return server
                .client()
                .v1()
                .events()
                .inNamespace("default")
                .withField("reason", "Reconciled")
                .list()
                .getItems()
                .stream()
                .map(Event::getMessage);
    }
}
