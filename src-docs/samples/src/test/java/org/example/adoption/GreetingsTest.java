package org.example.adoption;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import org.example.greeting.Greeting;
import org.junit.jupiter.api.Test;

@OperatorTest(Greetings.class)
class GreetingsTest {

    @Test
    void removesTheFormerFinalizer(TestCluster cluster) {
        cluster.apply("""
                apiVersion: example.com/v1
                kind: Greeting
                metadata: {name: jane, finalizers: [greetings.example.com/finalizer]}
                spec: {to: Jane}
                """);
        cluster.await(ConfigMap.class, "jane");
        Greeting greeting = cluster.await(Greeting.class, "jane");

        cluster.delete(greeting);

        cluster.awaitDeleted(greeting);
    }
}
