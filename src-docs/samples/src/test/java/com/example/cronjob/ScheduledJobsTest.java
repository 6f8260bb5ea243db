package com.example.cronjob;

import static io.davit.operator.Resources.name;
import static io.davit.test.OptionalFault.RESTART_BETWEEN_CHANGES;
import static io.davit.test.OptionalFault.RESTORED_DEPENDENTS;
import static io.davit.test.OptionalFault.UNREADABLE_NEIGHBOR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.test.ExploreFaults;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OperatorTest(CronJobs.class)
class ScheduledJobsTest {

    static final String REPORT = """
            apiVersion: batch.example.com/v1
            kind: CronJob
            metadata: {name: report}
            spec:
              schedule: "*/5 * * * *"
              concurrencyPolicy: Forbid
              jobTemplate:
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: busybox}]}}}
            """;

    @ExploreFaults
    @Tag("slow")
    void startOnceDespiteFaults(TestCluster cluster) {
        cluster.apply(REPORT);
        cluster.advance(Duration.ofMinutes(5));
        cluster.await(CronJob.class, "report", it -> it.getStatus().active().size() == 1);
    }

    @ExploreFaults(atWrites = false, include = {UNREADABLE_NEIGHBOR, RESTORED_DEPENDENTS, RESTART_BETWEEN_CHANGES})
    @Tag("slow")
    void keepTheirRunThroughRestoresAndRestarts(TestCluster cluster) {
        cluster.apply(REPORT);
        cluster.advance(Duration.ofMinutes(5));
        cluster.await(CronJob.class, "report", it -> it.getStatus().active().size() == 1);
        cluster.awaitReady(cluster.apply(REPORT.replace("concurrencyPolicy: Forbid", "suspend: true")));
    }

    @Test
    void runOneAfterAnother(TestCluster cluster) {
        CronJob report = cluster.apply(REPORT);
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitIdle();
        Job first = cluster.list(Job.class).getFirst();
        cluster.await(CronJob.class, "report", it -> it.getStatus().active().contains(name(first)));

        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitIdle();
        assertThat(cluster.list(Job.class)).hasSize(1);

        cluster.simulateReady(Job.class, name(first));
        cluster.advance(Duration.ofMinutes(5));
        cluster.awaitIdle();
        assertThat(cluster.list(Job.class)).hasSize(2);

        cluster.delete(report);
        cluster.awaitDeleted(report);
        cluster.awaitDeleted(first);
    }

    @Test
    void startNothingWhileSuspended(TestCluster cluster) {
        cluster.apply(REPORT.replace("name: report}\n", "name: idle}\n")
                .replace("spec:\n  schedule", "spec:\n  suspend: true\n  schedule"));
        cluster.advance(Duration.ofHours(1));
        cluster.awaitIdle();
        assertThat(cluster.list(Job.class)).noneMatch(it -> name(it).startsWith("idle"));
    }

    @Test
    void rejectAnInvalidSchedule(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.apply(REPORT.replace("*/5 * * * *", "at noon")))
                .hasMessageContaining("spec.schedule: 'at noon' is not a cron expression such as '*/5 * * * *'");
    }
}
