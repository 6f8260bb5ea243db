package org.example.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.generator.build.Generation;
import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.FileSystemUtils;

@OperatorTest
@Import(SimpleMeterRegistry.class)
@TestPropertySource(properties = "sites.image=nginx:alpine")
class SiteReconcilerTest {

    static final String SITE = """
            apiVersion: example.com/v1
            kind: Site
            metadata: {name: shop}
            spec: {html: <h1>Open</h1>}
            """;

    @Test
    void publishesTheSiteOnceItIsAvailable(TestCluster cluster, @Autowired MeterRegistry meters) {
        cluster.apply(SITE);
        cluster.await(Site.class, "shop", site -> site.getStatus() != null);
        assertThat(cluster.find(Service.class, "shop")).isEmpty();

        Deployment server = cluster.simulateReady(Deployment.class, "shop");

        cluster.await(Site.class, "shop", site -> site.getStatus().available());
        assertThat(cluster.find(Service.class, "shop")).isPresent();
        assertThat(meters.get("workqueue.work.duration").tag("name", "sitereconciler").timer().count()).isPositive();
        assertThat(server.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
                .isEqualTo("nginx:alpine");
        assertThat(cluster.unusedPermissions())
                .anyMatch(rule -> rule.contains("delete") && rule.contains("configmaps"));
    }

    @ExploreFaults
    @Tag("slow")
    void publishesTheSiteDespiteFaults(TestCluster cluster) {
        cluster.apply(SITE);
        cluster.simulateReady(Deployment.class, "shop");
        cluster.await(Site.class, "shop", site -> site.getStatus() != null && site.getStatus().available());
    }

    /** Runs the Maven plugin's generator on this package. */
    @Test
    void getsAChart(@TempDir Path temp) throws IOException, URISyntaxException {
        Path compiled = Path.of(Site.class.getResource("Site.class").toURI()).getParent();
        FileSystemUtils.copyRecursively(compiled, temp.resolve("classes/org/example/site"));

        Generation.run(Map.of("classes", temp.resolve("classes").toString(), "chart", temp.resolve("chart").toString()),
                warning -> {});

        assertThat(temp.resolve("chart/files/rbac/watched.yaml"))
                .content()
                .contains("sites/status", "configmaps", "deployments", "services", "events");
        assertThat(temp.resolve("chart/files/crds")).isDirectoryContaining("glob:**/sites.example.com*");
    }
}
