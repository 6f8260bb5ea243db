package io.davit.webhook.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.await.Await;
import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.Operators;
import io.davit.webhook.ApiServer;
import io.davit.webhook.Boat;
import io.davit.webhook.BoatV2;
import io.davit.webhook.BoatVersions;
import io.davit.webhook.Boats;
import io.davit.webhook.GeneratedInstallation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** An operator whose check compares a resource with the stored one, installed from its generated manifests. */
@Timeout(180)
@Tag("slow")
class MandatoryChecksTest {

    private static final String OUTAGE = "failed calling webhook";

    private final ApiServer server = new ApiServer();
    private final KubernetesClient client = server.client();

    @Group("harbour.example.com")
    @Version("v1")
    public static class Pier extends CustomResource<Pier.Spec, Pier.Status> implements Namespaced {

        public record Spec(
                @SpecReplicas @Nullable Integer berths,
                @Nullable String note) {}

        public record Status(@StatusReplicas @Nullable Integer berths) {}
    }

    @Operator(selector = "!foreign")
    static class Piers {

        @Defaults
        Pier.Spec berths(Pier pier) {
            return new Pier.Spec(berthsOr(pier, 5), pier.getSpec().note());
        }

        @Check
        void grows(Pier pier, Admission<Pier> admission) {
            if (admission
                    .old()
                    .filter(old -> berthsOr(old, 0) > berthsOr(pier, 0))
                    .isPresent()) {
                throw new Stalled("Shrinking", "a pier cannot shrink");
            }
            if ("undecided".equals(pier.getSpec().note())) {
                throw new Waiting("Survey", "the survey is pending");
            }
            if (pier.getFinalizers().contains("example.com/reserved")) {
                throw new Stalled("Reserved", "that finalizer is reserved");
            }
        }

        @Desired
        ConfigMap sign(Pier pier) {
            return new ConfigMap();
        }

        private static int berthsOr(Pier pier, int fallback) {
            return Objects.requireNonNullElse(pier.getSpec().berths(), fallback);
        }
    }

    /** Has no selector, and so no permission to get a Pier. Its check fails for a terminating one. */
    @Operator
    static class ShortPiers {

        @Check
        void isShort(Pier pier, Admission<Pier> admission) {
            if (pier.isMarkedForDeletion()) {
                throw new IllegalStateException("connection refused");
            }
            if (Piers.berthsOr(pier, 0) > 9) {
                throw new Stalled("TooLong", "at most 9 berths");
            }
        }
    }

    @BeforeEach
    void install() {
        server.installCrds(Pier.class);
        server.createNamespaceIfAbsent("shop");
        server.createNamespaceIfAbsent("kube-system");
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void rejectsAnEditWhereverAndHoweverItIsMade() {
        Resource<Pier> withoutDefaults = create("shop", "old", null);
        try (ConfigurableApplicationContext ignored = startOperator(Piers.class)) {
            for (String namespace : List.of("shop", "default", "kube-system")) {
                Resource<Pier> pier = create(namespace, "north", 10);
                assertRejected(pier, "{spec: {berths: 9}}", "cannot shrink");
            }
            assertRejected(withoutDefaults, "{spec: {berths: 4}}", "cannot shrink");

            Resource<Pier> pier = create("shop", "south", 10);
            assertRejected(pier, "{spec: {note: undecided}}", "the survey is pending");
            assertRejected(pier, "{metadata: {finalizers: [example.com/reserved]}}", "is reserved");
            assertThatThrownBy(() -> scale("south", 0)).hasMessageContaining("cannot shrink");
            scale("south", 11);
            assertThat(pier.require().getSpec().berths()).isEqualTo(11);

            patch(pier, "{metadata: {finalizers: [example.com/wait]}}");
            pier.delete();
            assertRejected(pier, "{spec: {berths: 1}}", "cannot shrink");

            Resource<Pier> relabeled = create("shop", "west", 10);
            relabeled.waitUntilCondition(
                    each -> !each.getMetadata().getAnnotations().isEmpty(), 60, TimeUnit.SECONDS);
            patch(relabeled, "{metadata: {labels: {foreign: 'yes'}}}");
            assertRejected(relabeled, "{spec: {berths: 1}}", "cannot shrink");
            assertThatThrownBy(() -> scale("west", 1)).hasMessageContaining("cannot shrink");

            patch(relabeled, "{metadata: {annotations: {piers.harbour.example.com/managed-by-selector: foreign}}}");
            patch(relabeled, "{spec: {berths: 2}}");
            scale("west", 1);
        }
    }

    @Test
    void anOutageBlocksEditsButNoStatusWriteFinalizerOrDeletion() {
        Resource<Pier> pier = create("default", "north", 10);
        create("shop", "south", 10);
        patch(pier, "{metadata: {annotations: {team: a}}}");
        startOperator(Piers.class).close();

        assertThatThrownBy(() -> create("shop", "new", 1)).hasMessageContaining(OUTAGE);
        assertThatThrownBy(() -> scale("south", 1)).hasMessageContaining(OUTAGE);
        assertRejected(pier, "{spec: {berths: 1}}", OUTAGE);
        assertRejected(pier, "{metadata: {labels: {tier: gold}}}", OUTAGE);
        assertRejected(pier, "{metadata: {annotations: {team: b}}}", OUTAGE);
        assertRejected(pier, "{metadata: {annotations: {team: null}}}", OUTAGE);

        pier.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"berths\": 3}}");
        patch(pier, "{metadata: {annotations: {piers.harbour.example.com/external-state: x}}}");
        patch(pier, "{metadata: {finalizers: [example.com/wait]}}");
        pier.delete();
        assertThat(pier.require().isMarkedForDeletion()).isTrue();
        patch(pier, "{metadata: {annotations: {davit.io/deletion-policy: Retain}}}");
        patch(pier, "{metadata: {finalizers: null}}");
        assertThat(pier.get()).isNull();
    }

    @Test
    void checksAScaleWithoutThePermissionToGetTheResource() {
        try (ConfigurableApplicationContext ignored = startOperator(ShortPiers.class)) {
            create("shop", "north", 9);
            Resource<Pier> pier = create("shop", "south", 1);

            scale("south", 2);

            assertThatThrownBy(() -> scale("south", 10)).hasMessageContaining("at most 9 berths");
            assertThat(pier.require().getSpec().berths()).isEqualTo(2);
        }
    }

    @Test
    void aFailingCheckRejectsEverythingButTheReleaseOfATerminatingResource() {
        Resource<Pier> live = create("shop", "south", 10);
        try (ConfigurableApplicationContext ignored = startOperator(ShortPiers.class)) {
            Resource<Pier> pier = create("shop", "north", 1);
            patch(pier, "{metadata: {finalizers: [example.com/wait], annotations: {davit.io/paused: 'true'}}}");
            pier.delete();

            String retain = "annotations: {davit.io/deletion-policy: Retain}";
            assertRejected(pier, "{metadata: {%s}, spec: {berths: 2}}".formatted(retain), OUTAGE);
            assertRejected(pier, "{metadata: {%s, labels: {tier: gold}}}".formatted(retain), OUTAGE);
            assertRejected(pier, "{metadata: {annotations: {davit.io/external-name: theirs}}}", OUTAGE);
            patch(pier, "{metadata: {%s}}".formatted(retain));
            patch(pier, "{metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{}'}}}");
            patch(pier, "{metadata: {annotations: {davit.io/paused: null}}}");
            assertRejected(pier, "{metadata: {annotations: {davit.io/deletion-policy: Delete}}}", OUTAGE);
            assertRejected(pier, "{metadata: {annotations: {davit.io/deletion-policy: null}}}", OUTAGE);

            patch(live, "{spec: {berths: 1}}");
        }
        assertRejected(live, "{metadata: {annotations: {davit.io/deletion-policy: Retain}}}", OUTAGE);
    }

    @Test
    void isReadyForItsWebhooksWhileAnotherOperatorLacksItsCrd() {
        try (ConfigurableApplicationContext application = startOperator(ShortPiers.class, Boats.class)) {
            ApplicationAvailability availability = application.getBean(ApplicationAvailability.class);

            Await.atMost(Duration.ofSeconds(30))
                    .until(() -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);

            assertThat(application.getBean(Operators.class).startupErrors())
                    .containsOnlyKeys("default/boats.harbour.example.com");
        }
    }

    @Test
    void isNotReadyWhileItsOnlyOperatorLacksItsCrd() {
        try (ConfigurableApplicationContext application = startOperator(Boats.class)) {
            Operators operators = application.getBean(Operators.class);
            Await.atMost(Duration.ofSeconds(30))
                    .until(() -> operators.startupError().isPresent());

            assertThat(application.getBean(ApplicationAvailability.class).getReadinessState())
                    .isEqualTo(ReadinessState.REFUSING_TRAFFIC);
        }
    }

    @Test
    void isReadyForConversionsBeforeAnyOperatorHasStarted() {
        server.installCrds(Boat.class, BoatV2.class);
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("piers.harbour.example.com")
                .delete();
        try (ConfigurableApplicationContext application = startOperator(ShortPiers.class, BoatVersions.class)) {
            assertThat(application.getBean(Operators.class).clusters()).isEmpty();
            assertThat(application.getBean(ApplicationAvailability.class).getReadinessState())
                    .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    @Test
    void convertsWithTheGeneratedPermissions() {
        server.installCrds(Boat.class, BoatV2.class);
        try (ConfigurableApplicationContext ignored = startOperator(Boats.class, BoatVersions.class)) {
            Boat boat = new Boat();
            boat.getMetadata().setName("ada");
            boat.setSpec(new Boat.Spec("Ada", 9, null, null));
            client.resource(boat).create();

            assertThat(client.resources(BoatV2.class).withName("ada").require().getSpec())
                    .isEqualTo(new BoatV2.Spec("Ada", new BoatV2.Size(9), "white", null));
        }
    }

    private ConfigurableApplicationContext startOperator(Class<?>... beans) {
        return GeneratedInstallation.of(server, beans).start();
    }

    private Resource<Pier> create(String namespace, String name, @Nullable Integer berths) {
        Pier pier = new Pier();
        pier.getMetadata().setNamespace(namespace);
        pier.getMetadata().setName(name);
        pier.setSpec(new Pier.Spec(berths, null));
        client.resource(pier).create();
        return client.resources(Pier.class).inNamespace(namespace).withName(name);
    }

    private void scale(String name, int replicas) {
        client.raw("/apis/harbour.example.com/v1/namespaces/shop/piers/" + name + "/scale", "PUT", """
                {"apiVersion": "autoscaling/v1", "kind": "Scale",
                 "metadata": {"name": "%s", "namespace": "shop"}, "spec": {"replicas": %d}}
                """.formatted(
                        name, replicas));
    }

    private void patch(Resource<Pier> pier, String yaml) {
        var serialization = client.getKubernetesSerialization();
        pier.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                serialization.asJson(serialization.unmarshal("---\n" + yaml, JsonNode.class)));
    }

    private void assertRejected(Resource<Pier> pier, String patch, String message) {
        assertThatThrownBy(() -> patch(pier, patch)).hasMessageContaining(message);
    }
}
