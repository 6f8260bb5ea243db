package com.example.memcached;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(Memcacheds.class)
class MemcachedsTest {

    static final String CACHE = """
            apiVersion: cache.example.com/v1alpha1
            kind: Memcached
            metadata: {name: cache}
            spec: {size: 2}
            """;

    @Test
    void reportsItsPods(TestCluster cluster) {
        Memcached cache = cluster.apply(CACHE);
        Deployment server = cluster.simulateReady(Deployment.class, "cache");
        cluster.awaitReady(cache);

        var template = server.getSpec().getTemplate();
        cluster.apply(new PodBuilder()
                .withMetadata(template.getMetadata()).editMetadata().withName("cache-a").endMetadata()
                .withSpec(template.getSpec())
                .build());
        cluster.await(Memcached.class, "cache", it -> it.getStatus().nodes().contains("cache-a"));
        cluster.awaitIdle();
    }

    @ExploreFaults
    @Tag("slow")
    void runsDespiteFaults(TestCluster cluster) {
        Memcached cache = cluster.apply(CACHE);
        cluster.simulateReady(Deployment.class, "cache");
        cluster.awaitReady(cache);
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void scalesUpThroughRestoresAndRestarts(TestCluster cluster) {
        cluster.apply(CACHE);
        cluster.await(Deployment.class, "cache");
        Memcached cache = cluster.apply(CACHE.replace("2", "3"));
        cluster.await(Deployment.class, "cache", it -> it.getSpec().getReplicas() == 3);
        cluster.simulateReady(Deployment.class, "cache");
        cluster.awaitReady(cache);
    }

    @Test
    void scalesUp(TestCluster cluster) {
        cluster.apply(CACHE);
        cluster.await(Deployment.class, "cache", it -> it.getSpec().getReplicas() == 2);

        cluster.apply(CACHE.replace("2", "3"));
        cluster.await(Deployment.class, "cache", it -> it.getSpec().getReplicas() == 3);
    }

    @Test
    void hasFivePodsAtMost(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(CACHE.replace("2", "6"))).hasMessageContaining("spec.size");
    }

    @Test
    void leavesNothingBehind(TestCluster cluster) {
        Memcached cache = cluster.apply(CACHE);
        Deployment server = cluster.await(Deployment.class, "cache");
        assertThat(server.getMetadata().getOwnerReferences()).hasSize(1);

        cluster.delete(cache);
        cluster.awaitDeleted(server);
    }
}
