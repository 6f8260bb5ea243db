package io.davit.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Versions that a webhook converts, called over HTTPS: v1 has {@code spec.hostPort}, v2 has {@code spec.host} and {@code spec.port}. */
@ExtendWith(DavitExtension.class)
@Timeout(60)
class ConversionWebhookTest {

    private final WebhookServer webhookServer = new WebhookServer(
            List.of("127.0.0.1", "converter.default.svc"), ConversionWebhookTest::handleConversionRequest);
    private final KubernetesClient client;

    ConversionWebhookTest(RunningDavit davit) {
        // Disables retries, because the failures are permanent.
        this.client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(davit.config("admin"))
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    @AfterEach
    void tearDown() {
        webhookServer.close();
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("routes.example.com")
                .delete();
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("routes.example.com")
                .waitUntilCondition(crd -> crd == null, 10, TimeUnit.SECONDS);
        client.close();
    }

    @Test
    void convertsObjectsOnGetListWatchAndWrite() throws InterruptedException {
        createCrd(urlField(), caBundle());
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        try (var watch = routes("v2").watch(recordingWatcher(events))) {
            createRoute("v1", "a", Map.of("hostPort", "h:1"));
            createRoute("v2", "b", Map.of("host", "g", "port", "2"));

            assertThat(routeSpec("v2", "a")).isEqualTo("{host=h, port=1}");
            assertThat(routeSpec("v1", "b")).isEqualTo("{hostPort=g:2}");
            assertThat(routes("v2").list().getItems())
                    .extracting(each -> each.get("spec", "host"))
                    .containsExactly("h", "g");
            assertThat(events.poll(10, TimeUnit.SECONDS)).isEqualTo("ADDED a {host=h, port=1}");
            assertThat(events.poll(10, TimeUnit.SECONDS)).isEqualTo("ADDED b {host=g, port=2}");

            routes("v2").withName("a").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"port\":\"8\"}}");
            assertThat(events.poll(10, TimeUnit.SECONDS)).isEqualTo("MODIFIED a {host=h, port=8}");
            assertThat(routeSpec("v1", "a")).isEqualTo("{hostPort=h:8}");
        }
    }

    @Test
    void callsWebhookThroughServiceReference() throws SocketException {
        client.resource("""
                {"apiVersion":"v1","kind":"Service","metadata":{"name":"converter","namespace":"default"},
                 "spec":{"ports":[{"name":"https","port":443}]}}""").create();
        client.resource("""
                {"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","addressType":"IPv4",
                 "metadata":{"name":"converter-1","namespace":"default","labels":{"kubernetes.io/service-name":"converter"}},
                 "ports":[{"name":"https","port":%d,"protocol":"TCP"}],
                 "endpoints":[{"addresses":["%s"],"conditions":{"ready":true}}]}""".formatted(webhookServer.port(), findNonLoopbackAddress()))
                .create();
        createCrd("\"service\":{\"namespace\":\"default\",\"name\":\"converter\",\"path\":\"/convert\"}", caBundle());
        createRoute("v2", "a", Map.of("host", "h", "port", "1"));
        assertThat(routeSpec("v1", "a")).isEqualTo("{hostPort=h:1}");
    }

    @Test
    void rejectsWebhookCertificateNotSignedByCaBundle() {
        Keyring others = Keyring.inMemory(HostNames.of(List.of("127.0.0.1")), Clock.systemUTC());
        createCrd(urlField(), WebhookServer.caBundle(others));
        assertThatThrownBy(() -> createRoute("v2", "a", Map.of("host", "h", "port", "1")))
                .isInstanceOfSatisfying(KubernetesClientException.class, rejection -> {
                    assertThat(rejection.getStatus().getMessage())
                            .startsWith(
                                    "conversion webhook for example.com/v2, Kind=Route failed: Post \"https://127.0.0.1:")
                            .endsWith(
                                    "tls: failed to verify certificate: x509: certificate signed by unknown authority");
                    assertThat(rejection.getStatus().getReason()).isNull();
                    assertThat(rejection.getCode()).isEqualTo(500);
                });
    }

    @Test
    void endsAWatchWhenConversionFails() {
        createCrd("\"url\":\"https://127.0.0.1:1/convert\"", caBundle());
        createRoute("v1", "a", Map.of("hostPort", "h:1"));
        assertThat(client.raw("/apis/example.com/v2/namespaces/default/routes?watch=true"))
                .contains("\"type\":\"ERROR\"")
                .contains("conversion webhook for example.com/v1, Kind=Route failed");
        assertThat(routeSpec("v1", "a")).isEqualTo("{hostPort=h:1}");
    }

    private void createCrd(String endpoint, String bundle) {
        HasMetadata crd = client.resource("""
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                 "metadata":{"name":"routes.example.com"},
                 "spec":{"group":"example.com","scope":"Namespaced","names":{"plural":"routes","kind":"Route"},
                   "conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],
                     "clientConfig":{%s,"caBundle":"%s"}}},
                   "versions":[
                    {"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":
                      {"spec":{"type":"object","properties":{"hostPort":{"type":"string"}}}}}}},
                    {"name":"v2","served":true,"storage":false,"schema":{"openAPIV3Schema":{"type":"object","properties":
                      {"spec":{"type":"object","properties":{"host":{"type":"string"},"port":{"type":"string"}}}}}}}]}}""".formatted(endpoint, bundle)).create();
        client.resource(crd)
                .waitUntilCondition(
                        each -> each instanceof CustomResourceDefinition created
                                && created.getStatus() != null
                                && created.getStatus().getConditions() != null
                                && created.getStatus().getConditions().stream()
                                        .anyMatch(
                                                condition -> condition.getType().equals("Established")
                                                        && condition.getStatus().equals("True")),
                        10,
                        TimeUnit.SECONDS);
    }

    /** Endpoints cannot have loopback addresses. */
    private static String findNonLoopbackAddress() throws SocketException {
        Optional<String> address = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(each -> each instanceof Inet4Address && !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .findFirst();
        assumeTrue(address.isPresent(), "needs an address beside loopback");
        return address.get();
    }

    private String urlField() {
        return "\"url\":\"" + webhookServer.url() + "\"";
    }

    private String caBundle() {
        return webhookServer.caBundle();
    }

    private MixedOperation<
                    GenericKubernetesResource,
                    io.fabric8.kubernetes.api.model.GenericKubernetesResourceList,
                    Resource<GenericKubernetesResource>>
            allRoutes(String version) {
        return client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup("example.com")
                .withVersion(version)
                .withPlural("routes")
                .withKind("Route")
                .withNamespaced(true)
                .build());
    }

    private io.fabric8.kubernetes.client.dsl.NonNamespaceOperation<
                    GenericKubernetesResource,
                    io.fabric8.kubernetes.api.model.GenericKubernetesResourceList,
                    Resource<GenericKubernetesResource>>
            routes(String version) {
        return allRoutes(version).inNamespace("default");
    }

    private void createRoute(String version, String name, Map<String, String> spec) {
        GenericKubernetesResource route = new GenericKubernetesResource();
        route.setApiVersion("example.com/" + version);
        route.setKind("Route");
        route.setMetadata(new io.fabric8.kubernetes.api.model.ObjectMetaBuilder()
                .withName(name)
                .build());
        route.setAdditionalProperty("spec", spec);
        routes(version).resource(route).create();
    }

    private String routeSpec(String version, String name) {
        return new java.util.TreeMap<>(routes(version).withName(name).require().<Map<String, Object>>get("spec"))
                .toString();
    }

    private static Watcher<GenericKubernetesResource> recordingWatcher(BlockingQueue<String> events) {
        return new Watcher<>() {
            @Override
            public void eventReceived(Action action, GenericKubernetesResource route) {
                events.add(action + " " + route.getMetadata().getName() + " "
                        + new java.util.TreeMap<>(route.<Map<String, Object>>get("spec")));
            }

            @Override
            public void onClose(WatcherException cause) {
                events.add(String.valueOf(cause.getMessage()));
            }
        };
    }

    private static ObjectNode handleConversionRequest(ObjectNode request) {
        String desired = request.path("desiredAPIVersion").asString();
        ObjectNode response = Json.object();
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        for (JsonNode each : request.path("objects")) {
            ObjectNode object = (ObjectNode) each.deepCopy();
            ObjectNode spec = (ObjectNode) object.path("spec");
            object.put("apiVersion", desired);
            if (desired.endsWith("v2")) {
                String[] parts = spec.remove("hostPort").asString().split(":", 2);
                spec.put("host", parts[0]).put("port", parts[1]);
            } else {
                spec.put(
                        "hostPort",
                        spec.remove("host").asString() + ":"
                                + spec.remove("port").asString());
            }
            converted.add(object);
        }
        return response;
    }
}
