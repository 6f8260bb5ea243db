package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs against the cluster of {@code KUBECONFIG}. */
class GreetingReconcilerTest {

    @Test
    void greets() {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            define(client);
            Operator operator = new Operator();
            operator.register(new GreetingReconciler());
            operator.start();

            Greeting greeting = new Greeting();
            greeting.setMetadata(new ObjectMetaBuilder().withName("world").build());
            greeting.setSpec(new Greeting.Spec("world"));
            client.resource(greeting).create();

            ConfigMap text =
                    client.configMaps().withName("world").waitUntilCondition(Objects::nonNull, 60, TimeUnit.SECONDS);
            assertEquals("Hello world", text.getData().get("text"));
            operator.stop();
        }
    }

    private static void define(KubernetesClient client) {
        CustomResourceDefinition definition = client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .load(GreetingReconcilerTest.class.getResourceAsStream("/greetings.yaml"))
                .create();
        client.resource(definition)
                .waitUntilCondition(
                        it -> it.getStatus() != null
                                && it.getStatus().getConditions().stream()
                                        .anyMatch(each -> each.getType().equals("Established")
                                                && each.getStatus().equals("True")),
                        60,
                        TimeUnit.SECONDS);
    }
}
