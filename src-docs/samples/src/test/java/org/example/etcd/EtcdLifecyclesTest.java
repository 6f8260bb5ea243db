package org.example.etcd;

import io.davit.test.ClusterSnapshot;
import io.davit.test.Lifecycles;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

@Tag("slow")
@Tag("simulated-nodes")
@OperatorTest(EtcdClusters.class)
class EtcdLifecyclesTest {

    @TestConfiguration
    static class Fakes {

        @Bean @Primary FakeEtcd etcd(ObjectProvider<TestCluster> cluster) {
            return new FakeEtcd(() ->
                    cluster.getObject().get(ConfigMap.class, "main").getData().get("ETCD_INITIAL_CLUSTER"));
        }
    }

    @Test
    void keepsItsQuorum(Lifecycles lifecycles, @Autowired FakeEtcd etcd) {
        lifecycles.given("{apiVersion: v1, kind: Secret, metadata: {name: tls}}")
                .specs(cluster(3, "etcd:3.6.0"), cluster(3, "etcd:3.6.1"), cluster(4, "etcd:3.6.0"))
                .mistake("spec: {image: registry.invalid/etcd}")
                .mistake("spec: {image: ''}")
                .disturbance("the leader freezes", etcd::freezeLeader, etcd::thaw)
                .invariant("at most one member is down", EtcdLifecyclesTest::atMostOneIsDown)
                .ignore("FakeEtcd.leader", "FakeEtcd.running")
                .exploreFor(Duration.ofSeconds(10));
    }

    static boolean atMostOneIsDown(ClusterSnapshot state) {
        long ready = state.list(Pod.class).stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .count();
        return ready >= state.list(StatefulSet.class).getFirst().getSpec().getReplicas() - 1;
    }

    static String cluster(int replicas, String image) {
        return """
                apiVersion: etcd.example.com/v1
                kind: EtcdCluster
                metadata: {name: main}
                spec: {replicas: %d, image: "%s", tlsSecret: tls}
                """.formatted(replicas, image);
    }
}
