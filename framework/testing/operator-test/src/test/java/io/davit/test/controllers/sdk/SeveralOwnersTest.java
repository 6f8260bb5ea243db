package io.davit.test.controllers.sdk;

import static io.davit.operator.Resources.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@OperatorTest(SeveralOwnersTest.Cards.class)
class SeveralOwnersTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Cards.class)
    static class Application {}

    @Group("owners.example.com")
    @Version("v1")
    public static class Card extends CustomResource<Void, Void> implements Namespaced {}

    /** Waits for a Secret that is named after the resource, and makes it a second owner. */
    @Operator(formerFieldManagers = "former")
    static class Cards {
        @Related
        Ref<Secret> partner(Card card) {
            return Ref.to(name(card));
        }

        @Related
        Ref<ServiceAccount> start(Card card) {
            return Ref.to(name(card));
        }

        @Desired
        ConfigMap text(Card card, Secret partner, ServiceAccount start) {
            ConfigMap text = configMap(card, "new");
            text.addOwnerReference(partner).setController(name(card).equals("controlled") ? true : null);
            return text;
        }

        private static ConfigMap configMap(Card card, String by) {
            return new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(name(card))
                    .withNamespace(card.getMetadata().getNamespace())
                    .endMetadata()
                    .addToData("by", by)
                    .build();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"owned", "controlled"})
    void keepsAReturnedOwnerBesideTheController(String name, TestCluster cluster) {
        Card card = cluster.apply(named(new Card(), name));
        cluster.apply(named(new Secret(), name));
        cluster.apply(named(new ServiceAccount(), name));

        cluster.awaitReady(card);

        assertThat(cluster.get(ConfigMap.class, name).getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getKind, OwnerReference::getController)
                .containsExactly(tuple("Card", true), tuple("Secret", null));
    }

    @Test
    void adoptsAnObjectWhoseOtherOwnersTheMethodReturns(TestCluster cluster, KubernetesClient client) {
        Card card = cluster.apply(named(new Card(), "shared"));
        ConfigMap before = leaveText(card, cluster.apply(named(new Secret(), "shared")), null, client);

        cluster.apply(named(new ServiceAccount(), "shared"));

        ConfigMap after =
                cluster.await(ConfigMap.class, "shared", it -> it.getData().containsValue("new"));
        assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
        assertThat(after.getMetadata().getOwnerReferences())
                .extracting(OwnerReference::getKind)
                .containsExactlyInAnyOrder("Card", "Secret");
    }

    @Test
    void doesNotAdoptWhatAnotherOwnerControls(TestCluster cluster, KubernetesClient client) {
        Card card = cluster.apply(named(new Card(), "taken"));
        ConfigMap before = leaveText(card, cluster.apply(named(new Secret(), "taken")), true, client);

        cluster.apply(named(new ServiceAccount(), "taken"));

        assertThat(cluster.awaitReason(card, "Exists").getMessage())
                .endsWith("it belongs to Secret taken, so choose another name");
        assertThat(cluster.get(ConfigMap.class, "taken")).isEqualTo(before);
    }

    @Test
    void advisesTheLabelThatAdoptsAnObjectWithAnUnknownOwner(TestCluster cluster, KubernetesClient client) {
        Card card = cluster.apply(named(new Card(), "unknown"));
        cluster.apply(named(new Secret(), "unknown"));
        ConfigMap before = leaveText(card, cluster.apply(named(new Secret(), "stranger")), null, client);
        cluster.apply(named(new ServiceAccount(), "unknown"));

        assertThat(cluster.awaitReason(card, "Exists").getMessage())
                .doesNotContain("delete")
                .endsWith(
                        "kubectl label configmaps unknown -n %s --overwrite cards.owners.example.com/part= --field-manager=davit-admin"
                                .formatted(cluster.namespace()));
        client.resource(before)
                .edit(it -> it.edit()
                        .editMetadata()
                        .addToLabels("cards.owners.example.com/part", "")
                        .endMetadata()
                        .build());

        cluster.awaitReady(card);
        assertThat(cluster.get(ConfigMap.class, "unknown").getMetadata().getUid())
                .isEqualTo(before.getMetadata().getUid());
    }

    private static ConfigMap leaveText(Card card, Secret other, @Nullable Boolean controls, KubernetesClient client) {
        ConfigMap text = Cards.configMap(card, "old");
        text.addOwnerReference(card);
        text.addOwnerReference(other).setController(controls);
        return client.resource(text).fieldManager("former").serverSideApply();
    }

    private static <T extends HasMetadata> T named(T object, String name) {
        object.setMetadata(new ObjectMetaBuilder().withName(name).build());
        return object;
    }
}
