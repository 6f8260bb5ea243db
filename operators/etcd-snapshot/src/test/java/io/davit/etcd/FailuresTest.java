package io.davit.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.copies.location.DefaultLocation;
import io.davit.crds.etcd.EtcdRestore;
import io.davit.crds.etcd.EtcdSnapshot;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Work that keeps crashing the operator ends, and says so. */
@ExtendWith(OutputCaptureExtension.class)
class FailuresTest {

    private static final KubernetesJson JSON = new KubernetesJson();

    /** As the third process that was killed has left it. */
    private static final String INTERRUPTED = """
            {"metadata": {"namespace": "default", "name": "large", "uid": "1", "creationTimestamp": "2026-01-01T00:00:00Z"},
             "spec": {},
             "status": {"progress": "reads everything", "restarts": 2,
                        "conditions": [{"type": "Ready", "status": "False", "reason": "Progressing"}]}}
            """;

    @TempDir
    private Path folder;

    @Test
    void theThirdRestartFailsASnapshotOrRestore(CapturedOutput log) throws Exception {
        try (KubernetesClient unused = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:1")
                        .build())
                .build()) {
            EtcdOperators operators = EtcdOperators.of(
                    unused,
                    ClusterClient.of(unused),
                    (_, _, _, _) -> {},
                    new DefaultLocation(null, null),
                    null,
                    folder,
                    new OperatorClock(Clock.systemUTC()),
                    new SimpleMeterRegistry());

            EtcdSnapshot.Status snapshot =
                    operators.snapshots().take(JSON.mapper().readValue(INTERRUPTED, EtcdSnapshot.class), _ -> {});
            EtcdRestore.Status restore =
                    operators.restores().restore(JSON.mapper().readValue(INTERRUPTED, EtcdRestore.class), _ -> {});

            assertThat(List.of(snapshot.progress(), restore.progress()))
                    .allSatisfy(progress -> assertThat(progress)
                            .startsWith("failed: the operator stopped 3 times")
                            .contains("reads everything", "OOMKilled"));
            assertThat(log)
                    .contains(
                            "EtcdSnapshot default/large failed (OperatorRestarted)",
                            "EtcdRestore default/large failed (OperatorRestarted)");
        }
    }
}
