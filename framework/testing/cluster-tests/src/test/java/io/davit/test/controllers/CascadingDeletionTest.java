package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

@OperatorTest
@Tag("e2e")
class CascadingDeletionTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    @Test
    void deletesTheDependentsOfADeletedOwner(TestCluster cluster) {
        ConfigMap owner = cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: owner}");
        ConfigMap owned = cluster.apply("""
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: owned
                  ownerReferences:
                  - {apiVersion: v1, kind: ConfigMap, name: owner, uid: %s}
                """.formatted(owner.getMetadata().getUid()));

        cluster.delete(owner);

        cluster.awaitDeleted(owned);
        cluster.awaitIdle();
    }

    @Test
    void deletesNamespacesWithTheirContent(TestCluster cluster) {
        Namespace harbour = cluster.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: harbour}");
        cluster.in("harbour").await(ServiceAccount.class, "default", account -> true);
        cluster.in("harbour").apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: tide}");

        cluster.delete(harbour);

        cluster.awaitDeleted(harbour);
        assertThat(cluster.in("harbour").list(ConfigMap.class)).isEmpty();
    }

    @Test
    void keepsTheContentOfARecreatedNamespace(TestCluster cluster, KubernetesClient client) {
        Namespace quay = cluster.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: quay}");
        for (int round = 0; round < 20; round++) {
            List<ConfigMap> cargo = IntStream.range(0, 20)
                    .mapToObj(i -> cluster.in("quay")
                            .<ConfigMap>apply(
                                    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cargo-%d}".formatted(i)))
                    .toList();
            cluster.awaitIdle();
            assertThat(cluster.in("quay").list(ConfigMap.class)).containsAll(cargo);

            cluster.delete(quay);
            quay = recreateNamespace(client, quay);
        }
    }

    /** Made again as soon as the server has let the last one go. */
    private static Namespace recreateNamespace(KubernetesClient client, Namespace namespace) {
        Namespace again = new NamespaceBuilder()
                .withNewMetadata()
                .withName(namespace.getMetadata().getName())
                .endMetadata()
                .build();
        while (true) {
            try {
                return client.resource(again).create();
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).isEqualTo(409);
            }
        }
    }
}
