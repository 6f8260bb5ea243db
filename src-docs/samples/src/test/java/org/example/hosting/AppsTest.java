package org.example.hosting;

import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.davit.test.TestTarget;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(targets = {"eu", "us"})
class AppsTest {

    private static App createApp(TestCluster cluster, String name, String region) {
        return cluster.apply("""
                apiVersion: hosting.example.org/v1
                kind: App
                metadata: {name: %s}
                spec: {region: %s, image: 'shop:1'}
                """.formatted(name, region));
    }

    @Test
    void catchesUpAfterAnOutage(TestCluster cluster) {
        TestTarget eu = cluster.inTarget("eu");
        eu.setAvailable(false);
        App app = createApp(cluster, "shop", "eu");
        cluster.awaitReason(app, "TargetUnavailable");

        eu.setAvailable(true);
        eu.simulateReady(Deployment.class, "shop");
        assertThat(cluster.awaitReady(app).getStatus().available()).isOne();
    }

    @Test
    void runsOnlyInItsRegion(TestCluster cluster) {
        createApp(cluster, "blog", "us");
        Deployment server = cluster.inTarget("us").await(Deployment.class, "blog");

        assertThat(server.getMetadata().getLabels()).containsEntry("example.org/team", cluster.namespace());
        assertThat(cluster.inTarget("eu").find(Deployment.class, "blog")).isEmpty();
        assertThat(cluster.find(Deployment.class, "blog")).isEmpty();
    }

    @ExploreFaults(include = RESTART_BETWEEN_CHANGES)
    @Tag("slow")
    void leavesNothingBehindDespiteFaults(TestCluster cluster) {
        TestTarget eu = cluster.inTarget("eu");
        App app = createApp(cluster, "wiki", "eu");
        eu.simulateReady(Deployment.class, "wiki");
        cluster.awaitReady(app);

        cluster.delete(app);
        cluster.awaitDeleted(app);
        assertThat(eu.find(Secret.class, "wiki")).isEmpty();
    }
}
