package io.davit.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A plain java-operator-sdk operator that does not depend on Davit. */
class BackupOperatorTest {

    @RegisterExtension
    static final DavitExtension davit =
            DavitExtension.builder().manifest("/backup-crd.yaml").build();

    private final KubernetesClient client = davit.client();
    private Operator operator;

    @BeforeEach
    void startOperator() {
        operator = new Operator(configuration ->
                configuration.withKubernetesClient(davit.running().client("admin")));
        operator.register(new BackupReconciler());
        operator.start();
    }

    @AfterEach
    void stopOperator() {
        operator.stop();
    }

    @Test
    void createsOwnedConfigMapAndUpdatesStatus() {
        Backup backup = client.resource(client.resources(Backup.class)
                        .load(BackupOperatorTest.class.getResourceAsStream("/manifests/custom-resource-example.yaml"))
                        .item())
                .create();

        Backup planned = client.resource(backup)
                .waitUntilCondition(
                        existing -> existing.getStatus() != null && "Planned".equals(existing.getStatus().phase),
                        20,
                        TimeUnit.SECONDS);
        assertThat(planned.getStatus().observedGeneration).isEqualTo(1);
        ConfigMap plan = client.configMaps().withName("database-backup-plan").get();
        assertThat(plan.getData()).containsEntry("schedule", "0 0 * * *").containsEntry("source", "mysql-database");
        assertThat(plan.getMetadata().getOwnerReferences()).singleElement().satisfies(owner -> {
            assertThat(owner.getKind()).isEqualTo("Backup");
            assertThat(owner.getUid()).isEqualTo(planned.getMetadata().getUid());
        });

        client.resource(planned).edit(existing -> {
            existing.getSpec().schedule = "0 6 * * *";
            return existing;
        });
        client.configMaps()
                .withName("database-backup-plan")
                .waitUntilCondition(
                        existing -> existing != null
                                && "0 6 * * *".equals(existing.getData().get("schedule")),
                        20,
                        TimeUnit.SECONDS);
        client.resource(planned)
                .waitUntilCondition(existing -> existing.getStatus().observedGeneration == 2, 20, TimeUnit.SECONDS);
    }
}
