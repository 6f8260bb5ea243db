package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.admission.replay.AuditLogReplay;
import io.davit.admission.replay.DenialSummary;
import io.davit.admission.verdict.Action;
import io.davit.admission.verdict.AdmissionScope;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** Replays the audit log of a real API server. */
@Tag("e2e")
class ReplayTest {

    @Test
    void reportsWritesThatThePolicyWouldHaveDenied(@TempDir Path directory) {
        Path log = directory.resolve("audit.log");
        ObjectNode good = Examples.deployment("default", "good", "nginx:1.29");
        ObjectNode bad = Examples.deployment("default", "bad", "nginx");
        try (AdmissionTestCluster cluster = AdmissionTestCluster.withAuditLog(log)) {
            cluster.createOrFail(good);
            cluster.createOrFail(bad);
            cluster.create(bad);
            cluster.dryRun(Examples.deployment("default", "tried", "nginx"));
            cluster.createOrFail(Examples.deployment("kube-system", "dns", "coredns"));
            // The policy lets what was there before it be scaled.
            cluster.patch(bad, "{\"spec\":{\"replicas\":1}}");
            cluster.patch(
                    good,
                    "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"web\",\"image\":\"nginx:latest\"}]}}}}");
        }
        List<ObjectNode> events = AdmissionTestCluster.readAuditEvents(log);

        assertThat(replay(events, Instant.MIN).toLines())
                .containsExactly(
                        "image-tags would have denied 2 of 3 writes",
                        "  1 x Deployment default/bad by admin: each image must have a tag other than latest: violated by container web with image nginx",
                        "  1 x Deployment default/good by admin: each image must have a tag other than latest: violated by container web with image nginx:latest");
        assertThat(replay(events, Instant.now()).hasDenials()).isFalse();

        events.forEach(event -> event.remove("responseObject"));
        assertThat(replay(events, Instant.MIN).toLines())
                .startsWith("image-tags would have denied 1 of 2 writes")
                .endsWith("Writes not evaluated, because they are not logged at level RequestResponse: 2");

        events.forEach(event -> event.remove("requestObject"));
        assertThat(replay(events, Instant.MIN).hasNoObjects()).isTrue();
    }

    private static DenialSummary replay(List<ObjectNode> events, Instant since) {
        AuditLogReplay replay = new AuditLogReplay(
                Examples.compile(Examples.policyManifests(List.of("image-tags"), Action.Warn, Map.of(), "")),
                AdmissionScope.DEFAULT,
                since);
        events.forEach(replay::replayEvent);
        return replay.summary();
    }
}
