package io.davit.test.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.test.DavitExtension;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.javaoperatorsdk.operator.Operator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * java-operator-sdk's dependents match the objects that the server has defaulted, with and without server-side apply,
 * so repeated reconciliations write nothing.
 */
@Tag("e2e")
class DependentResourcesTest {

    @RegisterExtension
    static final DavitExtension davit =
            DavitExtension.builder().manifest("/backup-crd.yaml").build();

    /** The operator counts as idle after this time without a change or an event. */
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final KubernetesClient client = davit.client();
    private final WorkloadReconciler reconciler = new WorkloadReconciler();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void updatesDependentsOnlyWhenSpecChanges(boolean serverSideApply) throws InterruptedException {
        Operator operator = new Operator(configuration -> configuration
                .withKubernetesClient(davit.running().client("admin"))
                .withUseSSAToPatchPrimaryResource(serverSideApply)
                .withSSABasedCreateUpdateMatchForDependentResources(serverSideApply));
        operator.register(reconciler);
        operator.start();
        try {
            Backup backup = client.resource(newBackup(serverSideApply ? "applied" : "updated"))
                    .create();
            awaitGeneration(backup, 1);
            int created = awaitIdle();
            Map<String, String> versions = resourceVersions(backup);
            assertThat(versions).hasSize(4);

            // Another reconciliation changes nothing.
            backupResource(backup).edit(existing -> {
                existing.getMetadata().setAnnotations(Map.of("look", "again"));
                return existing;
            });
            backupResource(backup).edit(existing -> {
                existing.getMetadata().setAnnotations(Map.of("look", "once more"));
                return existing;
            });
            awaitIdle();
            assertThat(resourceVersions(backup)).isEqualTo(versions);

            // One change causes one update of the affected dependent.
            backupResource(backup).edit(existing -> {
                existing.getSpec().retention = 3;
                return existing;
            });
            awaitGeneration(backup, 2);
            int changed = awaitIdle();
            assertThat(client.apps()
                            .deployments()
                            .withName(backup.getMetadata().getName() + "-workers")
                            .get()
                            .getSpec()
                            .getReplicas())
                    .isEqualTo(3);
            assertThat(changedObjects(versions, resourceVersions(backup))).containsExactly("workers");
            assertThat(created).as("reconciliations to make everything").isLessThan(15);
            assertThat(changed - created)
                    .as("reconciliations for three changes")
                    .isLessThan(15);
        } finally {
            operator.stop();
            client.resources(Backup.class).delete();
        }
    }

    private Resource<Backup> backupResource(Backup backup) {
        return client.resources(Backup.class).withName(backup.getMetadata().getName());
    }

    private void awaitGeneration(Backup backup, long generation) {
        client.resource(backup)
                .waitUntilCondition(
                        existing -> existing.getStatus() != null
                                && existing.getStatus().observedGeneration != null
                                && existing.getStatus().observedGeneration == generation,
                        TIMEOUT.toSeconds(),
                        TimeUnit.SECONDS);
    }

    /** Waits until the operator is idle, and returns the number of reconciliations. */
    private int awaitIdle() {
        AtomicInteger last = new AtomicInteger(-1);
        return Await.atMost(TIMEOUT)
                .during(IDLE_PERIOD)
                .until(reconciler::reconcileCount, count -> last.getAndSet(count) == count);
    }

    /** Returns the resource version of each dependent. */
    private Map<String, String> resourceVersions(Backup backup) {
        Map<String, String> versions = new TreeMap<>();
        String prefix = backup.getMetadata().getName() + "-";
        List<HasMetadata> all = List.of(
                client.configMaps().withName(prefix + "plan").get(),
                client.services().withName(prefix + "front").get(),
                client.apps().deployments().withName(prefix + "workers").get(),
                client.apps().statefulSets().withName(prefix + "store").get());
        all.forEach(each -> versions.put(
                each.getMetadata().getName().substring(prefix.length()),
                each.getMetadata().getResourceVersion()));
        return versions;
    }

    private static List<String> changedObjects(Map<String, String> before, Map<String, String> after) {
        return after.keySet().stream()
                .filter(name -> !after.get(name).equals(before.get(name)))
                .toList();
    }

    private static Backup newBackup(String name) {
        Backup backup = new Backup();
        backup.setMetadata(new ObjectMetaBuilder().withName(name).build());
        Backup.Spec spec = new Backup.Spec();
        spec.source = "mysql-database";
        spec.schedule = "0 0 * * *";
        spec.retention = 2;
        backup.setSpec(spec);
        return backup;
    }
}
