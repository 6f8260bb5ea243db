package io.davit.backup.restore;

import io.davit.backup.BackupFixtures;
import io.davit.backup.InMemoryRun;
import io.davit.backup.capture.BackupCapture;
import io.davit.crds.backup.Backup;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A new namespace that is backed up and restored. In a spec, {@code SOURCE} and {@code COPY} stand for namespaces. */
final class RestoreScenario {

    final String sourceNamespace;
    final String targetNamespace;
    final TestCluster cluster;
    final InMemoryRun run = new InMemoryRun();
    final List<Restore.Status> reportedStatuses = new CopyOnWriteArrayList<>();

    private final KubernetesClient client;
    private final ClusterClient api;

    RestoreScenario(TestCluster testCluster, KubernetesClient client) {
        this.client = client;
        api = ClusterClient.of(client, Duration.ofMinutes(1));
        sourceNamespace = client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withGenerateName("scenario-")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata()
                .getName();
        targetNamespace = sourceNamespace + "-copy";
        cluster = testCluster.in(sourceNamespace);
        cluster.await(ServiceAccount.class, "default", _ -> true);
    }

    /** Backs up the given resources of the namespace, and application data. */
    void backUp(List<String> resources, Backup.Source... data) {
        Backup.Source objects = BackupFixtures.objectSource(sourceNamespace, resources);
        Backup backup = BackupFixtures.backupOf(
                Stream.concat(Stream.of(objects), Stream.of(data)).toArray(Backup.Source[]::new));
        run.commit(new BackupCapture(client, api)
                .captureWithoutBackupRun(backup, run, _ -> {})
                .metadata());
    }

    Restore newRestore(String spec) {
        return new KubernetesJson()
                .serialization()
                .unmarshal(
                        "apiVersion: davit.io/v1\nkind: Restore\nmetadata: {name: back, namespace: default}\nspec:\n"
                                + ("backup: nightly\n" + spec)
                                        .replace("SOURCE", sourceNamespace)
                                        .replace("COPY", targetNamespace)
                                        .indent(2),
                        Restore.class);
    }

    Restore.Status restore(String spec) {
        return restore(newRestore(spec));
    }

    Restore.Status restore(Restore restore) {
        return new ClusterRestorer(client, api).restore(restore, run, reportedStatuses::add);
    }
}
