package org.example.reloader;

import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import org.junit.jupiter.api.Test;

@OperatorTest(Reloader.class)
class ReloaderTest {

    static final String SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {color: %s}";

    @Test
    void changesThePodTemplateWhenAMountedConfigMapChanges(TestCluster cluster) {
        cluster.apply(SETTINGS.formatted("red"));
        cluster.awaitIdle();
        cluster.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, labels: {example.com/reload: "true"}}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      containers: [{name: web, image: nginx}]
                      volumes: [{name: settings, configMap: {name: settings}}]
                """);
        String red = checksum(cluster.await(Deployment.class, "web", it -> checksum(it) != null));
        cluster.awaitIdle();

        cluster.apply(SETTINGS.formatted("blue"));

        cluster.await(Deployment.class, "web", it -> !red.equals(checksum(it)));
    }

    private static String checksum(Deployment deployment) {
        return deployment.getSpec().getTemplate().getMetadata().getAnnotations().get(Reloader.CHECKSUM);
    }
}
