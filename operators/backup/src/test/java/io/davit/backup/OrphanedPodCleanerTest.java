package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.client.ClusterClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrphanedPodCleanerTest {

    @Test
    void deletesOnlyHelperPodsOfDeletedResources() {
        try (TestServer server = new TestServer();
                OrphanedPodCleaner leftovers =
                        new OrphanedPodCleaner(server.adminClient(), ClusterClient.of(server.adminClient()))) {
            KubernetesClient client = server.adminClient();
            server.create(client, """
                    apiVersion: davit.io/v1
                    kind: BackupRun
                    metadata: {name: running}
                    spec: {backupRef: {name: nightly}}
                    """);
            Map.of(
                            "of-running-run", "BackupRun/default/running",
                            "of-deleted-run", "BackupRun/default/deleted",
                            "of-deleted-restore", "Restore/other/deleted",
                            "of-command-line", "")
                    .forEach((name, requester) -> server.create(client, """
                            apiVersion: v1
                            kind: Pod
                            metadata:
                              name: %s
                              labels: {davit.io/backup-pod: "true"}
                              annotations: {davit.io/backup-pod-requester: "%s"}
                            spec: {containers: [{name: commands, image: mover}]}
                            """.formatted(name, requester)));

            leftovers.cleanUp();

            assertThat(client.pods().list().getItems())
                    .extracting(pod -> pod.getMetadata().getName())
                    .containsExactlyInAnyOrder("of-running-run", "of-command-line");
        }
    }
}
