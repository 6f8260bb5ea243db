package com.example.webpage;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reproduces a page that was saved from Kubernetes 1.34, whose node could not pull the image. */
@Tag("slow")
@Tag("simulated-nodes")
@OperatorTest(WebPages.class)
class StuckPageTest {

    @Test
    void reportsTheImageAndLeavesTheDeploymentAlone(TestCluster cluster) {
        WebPage page = cluster.load("stuck.yaml");

        assertThat(cluster.awaitReason(page, "ImagePullBackOff").getMessage()).contains("nginx:1.29");
        Deployment server = cluster.in("shop").get(Deployment.class, "hello");
        assertThat(server.getMetadata().getGeneration()).isEqualTo(1);
    }
}
