package com.example.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;

@SpringBootTest(properties = "davit.server.port=0")
class FlagsApplicationTest {

    @TestBean
    Clock clock;

    @Autowired
    DavitServer server;

    KubernetesClient client;

    static Clock clock() {
        return Clock.fixed(Instant.parse("2026-12-18T12:00:00Z"), ZoneOffset.UTC);
    }

    @BeforeEach
    void connect() {
        Config config = Config.fromKubeconfig(server.kubeconfig().text());
        client = new KubernetesClientBuilder().withConfig(config).build();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void flagsAreOnOrOff() {
        assertThat(client.resource(flags("default", "on")).create().getMetadata().getAnnotations())
                .containsEntry("example.com/changed-by", "kubernetes-admin");
        assertThatThrownBy(() -> client.resource(flags("default", "perhaps")).update())
                .hasMessageContaining("new-checkout must be on or off, not perhaps");
    }

    @Test
    void deniesProductionChangesOnFridays() {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("production")
                        .endMetadata()
                        .build())
                .create();

        assertThat(client.configMaps().inNamespace("production").list().getItems())
                .isEmpty();
        assertThatThrownBy(() -> client.resource(flags("production", "on")).create())
                .hasMessageContaining("production is left alone on Fridays");
    }

    private static ConfigMap flags(String namespace, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("flags")
                .endMetadata()
                .addToData("new-checkout", value)
                .build();
    }
}
