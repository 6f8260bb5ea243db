package io.davit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.davit.backup.capture.BackupCapture;
import io.davit.backup.restore.ClusterRestorer;
import io.davit.backup.verification.BackupVerifier;
import io.davit.crds.backup.BackupRun;
import io.davit.crds.backup.Restore;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.repository.run.Run;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resource whose conversion webhook is down affects only itself. */
@Tag("slow")
class UnavailableResourceTest {

    private static final String CRD_TEMPLATE = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: boats.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: boats, kind: Boat}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
              - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
              conversion: %s
            """;
    private static final String UNREACHABLE_CONVERSION = """
            {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {service: {name: absent, namespace: default}}}}""";
    private static final String BOATS_PATH = "/apis/example.com/v2/namespaces/default/boats";

    private final KubernetesJson json = new KubernetesJson();

    @Test
    void backsUpAndRestoresAllAvailableResources() {
        try (TestServer server = new TestServer()) {
            KubernetesClient client = server.adminClient();
            client.getConfiguration().setRequestRetryBackoffLimit(4);
            client.getConfiguration().setRequestRetryBackoffInterval(5);
            ClusterClient api = ClusterClient.of(client, Duration.ofSeconds(10));
            client.resource(CRD_TEMPLATE.formatted("{strategy: None}")).serverSideApply();
            await().until(() -> canList(api));
            server.create(client, """
                    apiVersion: example.com/v2
                    kind: Boat
                    metadata: {name: vasa}
                    ---
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: prices}
                    """);
            InMemoryRun complete = backUp(client, api);
            client.resource(CRD_TEMPLATE.formatted(UNREACHABLE_CONVERSION)).serverSideApply();
            await().until(() -> !canList(api));

            InMemoryRun partial = backUp(client, api);

            assertThat(complete.run().isPartial()).isFalse();
            assertThat(partial.paths()).contains("objects/core/v1/configmaps/default/prices");
            assertReportedAsPartial(partial);

            client.configMaps().withName("prices").delete();
            ClusterRestorer clusterRestorer = new ClusterRestorer(client, api);
            Restore.Status status = clusterRestorer.restore(newRestore(true), complete, any -> {});
            assertThat(status.created()).isOne();
            assertThat(RestoreTask.failureSummary(status))
                    .startsWith("1 of")
                    .contains("boats.example.com/default/vasa");

            // The webhook recovers while the restore runs, as it does when it is part of the backup.
            status = clusterRestorer.restore(newRestore(false), complete, step -> {
                if (String.valueOf(step.progress()).startsWith("retrying")) {
                    client.resource(CRD_TEMPLATE.formatted("{strategy: None}")).serverSideApply();
                }
            });
            assertThat(status.failed()).as(status.toString()).isZero();
            assertThat(client.configMaps().withName("prices").get()).isNotNull();

            assertThat(clusterRestorer
                            .restore(newRestore(false), partial, any -> {})
                            .warnings())
                    .singleElement(STRING)
                    .startsWith("the backup is partial, without boats.example.com");
        }
    }

    private void assertReportedAsPartial(InMemoryRun partial) {
        Run run = partial.run();
        BackupRun.Status status = RunStatus.of(new Run(
                run.id(),
                run.started(),
                run.completed(),
                run.entryCount(),
                run.bytes(),
                run.storedBytes(),
                run.metadata(),
                Optional.of(new BackupVerifier().verify(partial))));
        assertThat(status.progress()).isEqualTo("verified, partial: missing boats.example.com");
        assertThat(RunStatus.verifiedCondition(status).getReason()).isEqualTo("Partial");
        assertThat(RunStatus.verifiedCondition(status).getMessage()).contains("missing boats.example.com");

        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        BackupRun resource = json.serialization().unmarshal("""
                apiVersion: davit.io/v1
                kind: BackupRun
                metadata: {name: nightly-1}
                spec: {backupRef: {name: nightly}}
                """, BackupRun.class);
        new BackupMetrics(meters, InstantSource.system()).recordFinished(resource, status);
        assertThat(meters.get("davit.backup.runs")
                        .tag("result", "partial")
                        .counter()
                        .count())
                .isOne();
    }

    private Restore newRestore(boolean dryRun) {
        return json.serialization().unmarshal("""
                apiVersion: davit.io/v1
                kind: Restore
                metadata: {name: back}
                spec: {backup: nightly, dryRun: %s}
                """.formatted(dryRun), Restore.class);
    }

    private static InMemoryRun backUp(KubernetesClient client, ClusterClient api) {
        InMemoryRun run = new InMemoryRun();
        run.commit(new BackupCapture(client, api)
                .captureWithoutBackupRun(
                        BackupFixtures.backupOf(BackupFixtures.namespaceSource("default")), run, any -> {})
                .metadata());
        return run;
    }

    private static boolean canList(ClusterClient api) {
        try {
            api.readBytes(BOATS_PATH);
            return true;
        } catch (KubernetesClientException e) {
            return false;
        }
    }
}
