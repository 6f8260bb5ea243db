package com.example.shop;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@OperatorTest
class StorefrontsTest {

    @Test
    void followsTheDatabase(TestCluster cluster, @Autowired ProductController controller) {
        cluster.apply(storefront("us"));
        cluster.awaitReady(cluster.apply(storefront("eu")));

        controller.add("anchor");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(cluster.get(ConfigMap.class, "eu").getData()).containsEntry("products", "1"));
        assertThat(cluster.find(ConfigMap.class, "us")).isEmpty();
    }

    private static Storefront storefront(String region) {
        Storefront storefront = new Storefront();
        storefront.getMetadata().setName(region);
        storefront.getMetadata().setLabels(Map.of("region", region));
        storefront.setSpec(new Storefront.Spec("Welcome"));
        return storefront;
    }
}
