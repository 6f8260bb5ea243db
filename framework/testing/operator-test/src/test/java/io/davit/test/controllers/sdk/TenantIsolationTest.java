package io.davit.test.controllers.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

/** What one namespace, or one failed method, must not do to a resource. */
@OperatorTest
@Tag("slow")
@ContextConfiguration(classes = TenantIsolationTest.Application.class)
@ExtendWith(OutputCaptureExtension.class)
class TenantIsolationTest {

    private static final String FOREIGN = "chosen-by-another-tenant";
    private static final List<String> DROPPED = new CopyOnWriteArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Logins.class, Shards.class, Tickets.class})
    static class Application {}

    @Group("tenants.example.com")
    @Version("v1")
    public static class Shop extends CustomResource<Shop.Spec, Void> implements Namespaced {
        public record Spec(String value) {}
    }

    @Group("tenants.example.com")
    @Version("v1")
    public static class Ticket extends CustomResource<Shop.Spec, Ticket.Status> implements Namespaced {
        public record Status(List<Condition> conditions) {}
    }

    @Operator(name = "logins", selector = "for=logins")
    static class Logins {

        @Desired("near")
        Secret near(Shop shop, Optional<Secret> near) {
            return secret(Resources.name(shop, "near"), password(near));
        }

        @Desired(value = "far", anyNamespace = true)
        Secret far(Shop shop, Optional<Secret> far) {
            Secret secret = secret(Resources.name(shop, "far"), password(far));
            secret.getMetadata().setNamespace(shop.getSpec().value());
            return secret;
        }

        private static String password(Optional<Secret> previous) {
            return previous.map(TenantIsolationTest::valueOf)
                    .orElse(UUID.randomUUID().toString());
        }
    }

    @Operator(name = "shards", selector = "for=shards")
    static class Shards {

        @Related
        Ref<Secret> sizing(Shop shop) {
            return Ref.to(Resources.name(shop));
        }

        @Derived
        Optional<Integer> count(Shop shop, Secret sizing) {
            if (valueOf(sizing).equals("later")) {
                throw new Waiting("Undecided", "the size is not known yet");
            }
            return Optional.of(Integer.valueOf(valueOf(sizing)));
        }

        @Desired(awaited = false)
        StatefulSet servers(Shop shop, Optional<Integer> count) {
            return Template.of("""
                    spec:
                      replicas: ${count}
                      selector: {matchLabels: "${labels}"}
                      template:
                        metadata: {labels: "${labels}"}
                        spec: {containers: [{name: main, image: db}]}
                      volumeClaimTemplates:
                      - metadata: {name: data}
                        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """)
                    .with("count", count.orElse(1))
                    .with("labels", Resources.labels(shop))
                    .as(StatefulSet.class);
        }

        @Cleanup
        void drop(Shop shop, Optional<Integer> count) {
            DROPPED.add(Resources.name(shop) + " " + count.orElse(1));
        }
    }

    @Operator(standardConditions = false)
    static class Tickets {

        static volatile boolean soldOut;

        @Check
        void seat(Ticket ticket) {
            if (soldOut) {
                throw new Stalled("SoldOut", "there is no seat");
            }
        }

        @Desired
        ConfigMap card(Ticket ticket) {
            return new ConfigMap();
        }

        @Reported
        Condition ready(Ticket ticket, Outcome<ConfigMap> card) {
            return new ConditionBuilder()
                    .withType("Ready")
                    .withStatus(card instanceof Outcome.Success<?> ? "True" : "False")
                    .withReason(card instanceof Outcome.Failure<?> failure ? failure.reason() : "Printed")
                    .withMessage("")
                    .build();
        }
    }

    @Test
    void anotherTenantChoosesNoPassword(TestCluster cluster) {
        TestCluster other = newNamespace(cluster, "a-tenant");
        TestCluster vault = newNamespace(cluster, "vault");
        for (String part : List.of("near", "far")) {
            other.apply(secret(part, FOREIGN)
                    .edit()
                    .editMetadata()
                    .addToLabels("logins/part", part)
                    .addToAnnotations("logins/resource", cluster.namespace() + "/a")
                    .endMetadata()
                    .build());
        }
        cluster.awaitIdle();

        cluster.awaitReady(cluster.apply(shop("logins", "a", "vault")));

        assertThat(valueOf(cluster.get(Secret.class, "a-near"))).isNotEqualTo(FOREIGN);
        assertThat(valueOf(vault.get(Secret.class, "a-far"))).isNotEqualTo(FOREIGN);
        assertThat(other.list(Secret.class)).map(Resources::name).containsExactly("far", "near");
    }

    @Test
    void objectOfEarlierReleaseKeepsItsPassword(TestCluster cluster, KubernetesClient client) {
        TestCluster vault = newNamespace(cluster, "old-vault");
        cluster.awaitReady(cluster.apply(shop("logins", "b", "old-vault")));
        Secret before = vault.get(Secret.class, "b-far");

        client.resource(before)
                .inNamespace("old-vault")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"logins/owner-digest\": null}}}");
        cluster.awaitIdle();

        Secret after = vault.await(
                Secret.class, "b-far", it -> it.getMetadata().getAnnotations().containsKey("logins/owner-digest"));
        assertThat(after.getData()).isEqualTo(before.getData());
    }

    @Test
    void failedMethodNeitherScalesDownNorRevealsItsSecret(TestCluster cluster, CapturedOutput log) {
        cluster.apply(secret("c", "2"));
        Shop shop = cluster.awaitReady(cluster.apply(shop("shards", "c", "")));

        cluster.apply(secret("c", "confidential"));

        assertThat(cluster.awaitReason(shop, "Failed").getMessage()).contains("For input string: \"***\"");
        cluster.awaitIdle();
        assertThat(cluster.get(StatefulSet.class, "c").getSpec().getReplicas()).isEqualTo(2);
        assertThat(log.getAll()).contains("NumberFormatException").doesNotContain("confidential");

        cluster.apply(secret("c", "1"));
        cluster.await(StatefulSet.class, "c", it -> it.getSpec().getReplicas() == 1);
    }

    @Test
    void cleanupWaitsForUnknownInput(TestCluster cluster) {
        cluster.apply(secret("d", "later"));
        Shop shop = cluster.apply(shop("shards", "d", ""));
        cluster.awaitReason(shop, "Undecided");

        cluster.delete(shop);
        cluster.awaitIdle();
        assertThat(cluster.awaitReason(shop, "Undecided").getMessage()).contains("davit.io/deletion-policy=Retain");

        cluster.apply(secret("d", "2"));
        cluster.awaitDeleted(shop);
        assertThat(DROPPED).contains("d 2").doesNotContain("d 1");
    }

    @Test
    void failedCheckReachesOwnConditions(TestCluster cluster) {
        Ticket ticket = cluster.apply(
                "{apiVersion: tenants.example.com/v1, kind: Ticket, metadata: {name: e}, spec: {value: window}}");
        cluster.awaitReady(ticket);

        Tickets.soldOut = true;
        cluster.delete(cluster.get(ConfigMap.class, "e"));

        assertThat(cluster.awaitReason(ticket, "SoldOut").getStatus()).isEqualTo("False");
    }

    private static TestCluster newNamespace(TestCluster cluster, String name) {
        cluster.apply("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(name));
        return cluster.in(name);
    }

    private static Shop shop(String operator, String name, String value) {
        Shop shop = new Shop();
        shop.getMetadata().setName(name);
        shop.getMetadata().setLabels(Map.of("for", operator));
        shop.setSpec(new Shop.Spec(value));
        return shop;
    }

    private static Secret secret(String name, String value) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addToStringData("value", value)
                .build();
    }

    private static String valueOf(Secret secret) {
        return Resources.text(secret, "value");
    }
}
