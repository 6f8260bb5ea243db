package org.example.greeting;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import org.junit.jupiter.api.Test;

@OperatorTest(Greetings.class)
class GreetingsTest {

    @Test
    void writesACard(TestCluster cluster) {
        cluster.apply("""
                apiVersion: example.com/v1
                kind: Greeting
                metadata: {name: jane}
                spec: {to: Jane}
                """);

        assertThat(cluster.await(ConfigMap.class, "jane").getData()).containsEntry("text", "Hello, Jane");
    }
}
