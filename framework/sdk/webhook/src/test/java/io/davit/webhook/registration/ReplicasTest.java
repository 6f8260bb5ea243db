package io.davit.webhook.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.operator.Admission;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.runtime.api.Kind;
import io.davit.webhook.ApiServer;
import io.davit.webhook.Boats;
import io.davit.webhook.GeneratedInstallation;
import io.davit.webhook.review.AdmissionWebhook;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditionsBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two replicas behind a Service. The last one to stop unregisters the webhooks that fail open. */
@Timeout(60)
class ReplicasTest {

    private static ApiServer server;
    private static KubernetesClient client;
    private static final NamespaceScope SCOPE = NamespaceScope.of(Set.of(), List.of("default"));
    private static final List<WebhookEntry> FAIL_OPEN_ENTRIES = List.of(
            entry("pages.pods.core", FailurePolicy.Ignore), WebhookEntries.probeEntry("default-pages", "default"));
    private static final List<WebhookEntry> MIXED_ENTRIES =
            List.of(entry("open.pods.core", FailurePolicy.Ignore), entry("closed.pods.core", FailurePolicy.Fail));

    private static WebhookEntry entry(String name, FailurePolicy failurePolicy) {
        var settings = new AdmissionWebhook.Settings(List.of(Admission.Operation.CREATE), "", "", failurePolicy, false);
        return WebhookEntries.create(
                        new AdmissionWebhook(name, Kind.of(Pod.class), settings, List.of(), List.of()), SCOPE)
                .getFirst();
    }

    /** Installs the application and registers the entries. */
    private static Registration register(String namespace, List<WebhookEntry> entries) {
        GeneratedInstallation installation = GeneratedInstallation.of(server, namespace, "pages", Boats.class);
        KubernetesClient replica = installation.newClient();
        String name = installation.configurationName();
        WebhookLocation location = new WebhookLocation.InCluster(namespace, installation.service(), 443, "pages-1");
        WebhookConfigurations configurations = new WebhookConfigurations(replica, name);
        configurations.createIfAbsent(location);
        configurations.write(entries, location, "bm9uZQ==");
        return new Registration(replica, server.json().mapper(), name, namespace, location, entries, Set.of());
    }

    @BeforeAll
    static void start() {
        server = new ApiServer();
        client = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void publishBothEndpoints(EndpointConditions conditions) {
        EndpointSlice slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("pages-webhook-1")
                .addToLabels("kubernetes.io/service-name", "pages-webhook")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewEndpoint()
                .withAddresses("10.0.0.1")
                .withConditions(conditions)
                .withNewTargetRef()
                .withKind("Pod")
                .withName("pages-1")
                .endTargetRef()
                .endEndpoint()
                .addNewEndpoint()
                .withAddresses("10.0.0.2")
                .withConditions(conditions)
                .withNewTargetRef()
                .withKind("Pod")
                .withName("pages-2")
                .endTargetRef()
                .endEndpoint()
                .build();
        client.resource(slice).forceConflicts().serverSideApply();
    }

    private static List<String> registeredWebhooks(String namespace) {
        return client
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName(namespace + "-pages")
                .get()
                .getWebhooks()
                .stream()
                .map(ValidatingWebhook::getName)
                .toList();
    }

    @Test
    void keepsTheRegistrationWhileAnotherReplicaRuns() {
        publishBothEndpoints(new EndpointConditionsBuilder().withReady(true).build());
        assertThat(register("default", FAIL_OPEN_ENTRIES).unregister()).isFalse();
        assertThat(registeredWebhooks("default")).hasSize(2);
    }

    @Test
    void unregistersWhenBothReplicasStop() {
        publishBothEndpoints(new EndpointConditionsBuilder()
                .withReady(false)
                .withTerminating(true)
                .build());
        assertThat(register("default", FAIL_OPEN_ENTRIES).unregister()).isTrue();
        assertThat(registeredWebhooks("default")).isEmpty();
    }

    @Test
    void unregistersWhenTheServicePublishesTerminatingPods() {
        publishBothEndpoints(new EndpointConditionsBuilder()
                .withReady(true)
                .withTerminating(true)
                .build());
        assertThat(register("default", FAIL_OPEN_ENTRIES).unregister()).isTrue();
        assertThat(registeredWebhooks("default")).isEmpty();
    }

    @Test
    void keepsWebhooksThatFailClosedUntilTheServiceIsDeleted() {
        Registration registration = register("drained", MIXED_ENTRIES);

        assertThat(registration.unregister()).isFalse();
        assertThat(registeredWebhooks("drained")).containsExactly("closed.pods.core");

        client.services().inNamespace("drained").withName("pages-webhook").delete();
        assertThat(registration.unregister()).isTrue();
        assertThat(registeredWebhooks("drained")).isEmpty();
    }

    /** The namespace controller deletes the pods before the Service. */
    @Test
    void unregistersAllWebhooksIfTheNamespaceIsDeleted() {
        Registration registration = register("deleted", MIXED_ENTRIES);
        client.namespaces().withName("deleted").delete();

        Await.atMost(Duration.ofSeconds(30)).until(registration::unregister);

        assertThat(client.services()
                        .inNamespace("deleted")
                        .withName("pages-webhook")
                        .get())
                .isNotNull();
        assertThat(registeredWebhooks("deleted")).isEmpty();
    }

    @Test
    void aLocalProcessLeavesTheConfigurationsOfTheInstalledReplicasAlone() {
        register("default", MIXED_ENTRIES);
        publishBothEndpoints(new EndpointConditionsBuilder().withReady(true).build());
        WebhookLocation laptop = new WebhookLocation.OutOfCluster("127.0.0.1", 1);
        Registration local = new Registration(
                client, server.json().mapper(), "default-pages", "default", laptop, List.of(), Set.of());

        assertThatThrownBy(() -> local.ensureRegistered(List.of())).hasMessageContaining("default/pages-webhook");
        local.unregister();

        assertThat(registeredWebhooks("default")).containsExactly("open.pods.core", "closed.pods.core");
    }
}
