package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class ConfigMapTest {

    @Test
    void isStored(KubernetesClient client) {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("colours")
                        .endMetadata()
                        .addToData("sea", "blue")
                        .build())
                .create();

        ConfigMap stored = client.configMaps().withName("colours").get();
        assertEquals(Map.of("sea", "blue"), stored.getData());
    }
}
