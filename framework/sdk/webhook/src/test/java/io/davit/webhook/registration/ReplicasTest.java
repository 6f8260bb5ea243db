package io.davit.webhook.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Admission;
import io.davit.operator.Webhook.FailurePolicy;
import io.davit.operator.runtime.api.Kind;
import io.davit.webhook.ApiServer;
import io.davit.webhook.review.AdmissionWebhook;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditionsBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two replicas behind a Service. The last replica unregisters the webhooks on shutdown. */
@Timeout(60)
@Tag("e2e")
class ReplicasTest {

    private static ApiServer server;
    private static KubernetesClient client;
    private static final WebhookLocation SERVICE_LOCATION =
            new WebhookLocation.InCluster("default", "pages-webhook", 443, "pages-1");
    private static final NamespaceScope SCOPE = NamespaceScope.of(Set.of(), List.of("default"));
    private static final List<WebhookEntry> ENTRIES = WebhookEntries.create(
            new AdmissionWebhook(
                    "pages.pods.core",
                    Kind.of(Pod.class),
                    new AdmissionWebhook.Settings(List.of(Admission.Operation.CREATE), "", "", FailurePolicy.Fail),
                    List.of(),
                    List.of()),
            SCOPE);

    private Registration registration;

    @BeforeEach
    void register() {
        registration = new Registration(
                client, server.json().mapper(), "pages", "default", SERVICE_LOCATION, ENTRIES, Set.of());
        WebhookConfigurations configurations = new WebhookConfigurations(client, "pages");
        configurations.createIfAbsent(SERVICE_LOCATION);
        configurations.write(ENTRIES, SERVICE_LOCATION, "bm9uZQ==");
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

    private static int registeredWebhookCount() {
        return client.admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("pages")
                .get()
                .getWebhooks()
                .size();
    }

    @Test
    void keepsTheRegistrationWhileAnotherReplicaRuns() {
        publishBothEndpoints(new EndpointConditionsBuilder().withReady(true).build());
        assertThat(registration.unregister()).isFalse();
        assertThat(registeredWebhookCount()).isEqualTo(1);
    }

    @Test
    void unregistersWhenBothReplicasStop() {
        publishBothEndpoints(new EndpointConditionsBuilder()
                .withReady(false)
                .withTerminating(true)
                .build());
        assertThat(registration.unregister()).isTrue();
        assertThat(registeredWebhookCount()).isZero();
    }

    @Test
    void unregistersWhenTheServicePublishesTerminatingPods() {
        publishBothEndpoints(new EndpointConditionsBuilder()
                .withReady(true)
                .withTerminating(true)
                .build());
        assertThat(registration.unregister()).isTrue();
        assertThat(registeredWebhookCount()).isZero();
    }
}
