package com.example.webpages;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Test;

/** Runs the operators against an embedded API server. */
@OperatorTest
class WebPagesTest {

    @Test
    void servesThePage(TestCluster cluster) {
        WebPage page = cluster.apply("/hello.yaml");
        cluster.simulateReady(Deployment.class, "hello");

        assertThat(cluster.awaitReady(page).getStatus().url()).isEqualTo("http://hello");
        assertThat(cluster.get(ConfigMap.class, "hello").getData()).containsEntry("index.html", "<h1>Ahoy</h1>");
    }
}
