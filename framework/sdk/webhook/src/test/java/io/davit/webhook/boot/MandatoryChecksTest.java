package io.davit.webhook.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.Admission;
import io.davit.operator.Check;
import io.davit.operator.Defaults;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.port.FreePort;
import io.davit.webhook.ApiServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An operator whose check compares a resource with the stored one, installed behind a Service in {@code default}. */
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

    @BeforeEach
    void install() {
        server.installCrds(Pier.class);
        server.createNamespaceIfAbsent("shop");
        server.createNamespaceIfAbsent("kube-system");
        client.resource("""
                apiVersion: v1
                kind: Service
                metadata: {name: piers-webhook, namespace: default}
                spec: {type: ExternalName, externalName: localhost}
                """).create();
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void rejectsAnEditWhereverAndHoweverItIsMade() {
        Resource<Pier> withoutDefaults = create("shop", "old", null);
        try (ConfigurableApplicationContext ignored = startOperator()) {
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
        startOperator().close();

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
        patch(pier, "{metadata: {finalizers: null}}");
        assertThat(pier.get()).isNull();
    }

    private ConfigurableApplicationContext startOperator() {
        int port = FreePort.next();
        return new SpringApplicationBuilder(ApplicationTest.Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=piers",
                        "davit.webhook.service=piers-webhook",
                        "davit.webhook.port=" + port,
                        "davit.webhook.service-port=" + port,
                        "davit.webhook.start-timeout=60s")
                .initializers(context -> {
                    ((GenericApplicationContext) context).registerBean(Config.class, server::config);
                    ((GenericApplicationContext) context).registerBean(Piers.class);
                })
                .run();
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
