package org.example.redis;

import io.davit.test.ClusterSnapshot;
import io.davit.test.Lifecycles;
import io.davit.test.OperatorTest;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

@Tag("slow")
@Tag("simulated-nodes")
@OperatorTest(RedisGroups.class)
class RedisLifecyclesTest {

    @TestConfiguration
    static class Fakes {

        @Bean @Primary FakeRedis fakeRedis() {
            return new FakeRedis();
        }
    }

    @Test
    void alwaysGetsBackToOnePrimary(Lifecycles lifecycles, @Autowired FakeRedis redis) {
        lifecycles.specs(group(2, "redis:7.0"), group(2, "redis:7.2"), group(3, "redis:7.0"))
                .mistake("spec: {image: registry.invalid/redis}")
                .mistake("spec: {image: ''}")
                .disturbance("the operator cannot reach cache-0", () -> redis.hide("cache-0"), () -> redis.hide(""))
                .invariant("at most one server is down", RedisLifecyclesTest::atMostOneIsDown)
                // Any server may end up as the primary.
                .ignore("status.primary", "spec.selector." + RedisGroups.POD_NAME, "FakeRedis.upstreams")
                .exploreFor(Duration.ofSeconds(10));
    }

    static boolean atMostOneIsDown(ClusterSnapshot state) {
        long ready = state.list(Pod.class).stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .count();
        return ready >= state.list(StatefulSet.class).getFirst().getSpec().getReplicas() - 1;
    }

    static String group(int replicas, String image) {
        return """
                apiVersion: redis.example.com/v1
                kind: RedisGroup
                metadata: {name: cache}
                spec: {replicas: %d, image: "%s"}
                """.formatted(replicas, image);
    }
}
