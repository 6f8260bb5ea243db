package io.davit.test.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** With {@code davit.test.nodes=1}. */
@OperatorTest
@Tag("slow")
class MirroredEndpointsTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithoutOperators {}

    private static Endpoints applyEndpoints(TestCluster cluster, String address) {
        return cluster.apply("""
                apiVersion: v1
                kind: Endpoints
                metadata: {name: db}
                subsets: [{addresses: [{ip: %s}], ports: [{port: 5432}]}]
                """.formatted(address));
    }

    private static List<String> mirroredAddresses(TestCluster cluster) {
        return cluster.list(EndpointSlice.class).stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .toList();
    }

    @Test
    void mirrorsManuallyManagedEndpoints(TestCluster cluster) throws Exception {
        Endpoints endpoints = applyEndpoints(cluster, "192.0.2.1");
        cluster.apply("apiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {ports: [{port: 5432}]}");
        awaitAddresses(cluster, List.of("192.0.2.1"));

        applyEndpoints(cluster, "192.0.2.2");
        awaitAddresses(cluster, List.of("192.0.2.2"));
        assertThat(cluster.list(EndpointSlice.class)).hasSize(1);

        cluster.delete(endpoints);
        awaitAddresses(cluster, List.of());
    }

    private static void awaitAddresses(TestCluster cluster, List<String> desired) {
        Await.atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(mirroredAddresses(cluster)).isEqualTo(desired));
    }
}
