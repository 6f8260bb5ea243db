package org.example.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.davit.test.TestTarget;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@Tag("simulated-nodes")
@OperatorTest(targets = "eu")
class LogsTest {

    @Test
    void showsTheLogsOfAnAppWhileItsTargetIsAvailable(TestCluster cluster, @Autowired Logs logs) {
        TestTarget eu = cluster.inTarget("eu");
        App app = cluster.apply("""
                apiVersion: hosting.example.org/v1
                kind: App
                metadata: {name: shop}
                spec: {region: eu, image: 'shop:1'}
                """);
        Pod pod = eu.apply("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: shop-debug
                  labels: {app: shop}
                  annotations: {simulated.davit.io/log: Listening on port 8080}
                spec: {containers: [{name: app, image: 'shop:1'}]}
                """);
        eu.awaitReady(pod);
        cluster.awaitReady(app);

        assertThat(logs.tail(app)).contains("Listening on port 8080");

        eu.setAvailable(false);
        cluster.awaitReason(app, "TargetUnavailable");
        assertThatThrownBy(() -> logs.tail(app)).hasMessageContaining("the target eu is unavailable");
    }
}
