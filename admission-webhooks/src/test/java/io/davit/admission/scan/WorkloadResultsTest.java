package io.davit.admission.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.manifest.Manifest;
import io.davit.admission.manifest.Manifests;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.Result;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class WorkloadResultsTest {

    private final WorkloadResults results = new WorkloadResults();

    @Test
    void keepsTheMostSevereResultOfEachWorkload() {
        addResult("v1", "Pod", "web-1f-a", "apps/v1", "ReplicaSet", "web-1f", Action.Warn);
        addResult("v1", "Pod", "web-1f-b", "apps/v1", "ReplicaSet", "web-1f", Action.Deny);
        addResult("apps/v1", "ReplicaSet", "web-1f", "apps/v1", "Deployment", "web", Action.Warn);

        addResult("v1", "Pod", "nightly-1-a", "batch/v1", "Job", "nightly-1", Action.Warn);
        addResult("batch/v1", "Job", "nightly-1", "batch/v1", "CronJob", "nightly", Action.Warn);
        addResult("batch/v1", "Job", "nightly-2", "batch/v1", "CronJob", "nightly", Action.Warn);

        assertThat(results.toReports(new ScanReports(ScanReports.Limits.NONE, Instant.EPOCH))
                        .listedResults())
                .map(each -> Manifest.titleOf(each.object()) + " " + each.status())
                .containsExactly("CronJob shop/nightly warn", "Deployment shop/web fail");
    }

    private void addResult(
            String apiVersion,
            String kind,
            String name,
            String ownerVersion,
            String ownerKind,
            String owner,
            Action action) {
        String yaml = """
                {apiVersion: %s, kind: %s, metadata: {name: %s, namespace: shop, labels: {pod-template-hash: 1f},
                 ownerReferences: [{apiVersion: %s, kind: %s, name: %s, controller: true}]}}
                """.formatted(apiVersion, kind, name, ownerVersion, ownerKind, owner);
        results.addResults(
                Manifests.read("test.yaml", yaml.getBytes(StandardCharsets.UTF_8))
                        .getFirst()
                        .object(),
                List.of(new Result(
                        "images", List.of(new Result.Violation(action, "bad", Reason.INVALID)), "", Map.of(), 0)));
    }

    @Test
    void onlyCountsResultsBeyondMemoryLimit() {
        WorkloadResults bounded = new WorkloadResults(10_000);
        Result denied = new Result(
                "long", List.of(new Result.Violation(Action.Deny, "x".repeat(5_000), Reason.INVALID)), "", Map.of(), 0);
        for (int i = 0; i < 10; i++) {
            ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
            secret.putObject("metadata").put("namespace", "shop").put("name", "s" + i);
            bounded.addResults(secret, List.of(denied));
        }

        ScanReports reports = bounded.toReports(new ScanReports(ScanReports.Limits.NONE, Instant.EPOCH));

        assertThat(reports.listedResults()).hasSize(2);
        assertThat(reports.resultCounts().values()).containsExactly(10L);
    }
}
