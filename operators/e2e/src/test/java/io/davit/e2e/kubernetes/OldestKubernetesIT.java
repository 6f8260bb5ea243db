package io.davit.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Each operator's own chart, installed by the command on its page of the guide, on the oldest supported Kubernetes. */
class OldestKubernetesIT extends BundledOperatorsContract {

    @Override
    String kubernetesVersion() {
        return System.getProperty("kubernetes.oldest");
    }

    @Override
    void install() throws IOException, InterruptedException {
        for (String page : List.of("etcd-snapshots.md", "backup.md", "webhook-service.md")) {
            node.run(Guide.readPage(page).commandContaining("helm install"));
        }
        node.run("helm install davit-hpa charts/hpa --namespace davit --create-namespace --set global.imageRegistry="
                + Node.REGISTRY);
    }

    @Override
    void configurePolicies(String values) throws IOException, InterruptedException {
        node.run("helm upgrade policies charts/admission-webhooks --namespace policies --reuse-values --wait --values "
                + node.writeTempFile(values));
    }

    @Override
    String backupServiceAccount() {
        return "davit-backup:davit-backup";
    }

    @Override
    int volumeMegabytes() {
        return 1;
    }

    @Test
    @Order(0)
    void chartKubeVersionMatchesOldestTestedVersion() {
        assertThat(Checkout.ROOT.resolve("charts/operators/Chart.yaml"))
                .content()
                .containsPattern("kubeVersion: .*>= ?" + kubernetesVersion() + "\\.0");
    }
}
