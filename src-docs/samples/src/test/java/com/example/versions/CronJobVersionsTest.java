package com.example.versions;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.cronjob.CronJob;
import com.example.versions.CronJobV2.Schedule;
import io.davit.test.OperatorTest;
import io.davit.test.RoundTrip;
import io.davit.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@OperatorTest
class CronJobVersionsTest {

    static final String REPORT = """
            apiVersion: batch.example.com/v2
            kind: CronJob
            metadata: {name: report}
            spec:
              schedule: {minute: "30", hour: "4"}
              suspend: true
              jobTemplate:
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: busybox}]}}}
            """;

    @Test
    void theApiServerCallsTheConversionWebhook(TestCluster cluster) {
        cluster.apply(REPORT);
        assertThat(cluster.get(CronJob.class, "report").getSpec().schedule()).isEqualTo("30 4 * * *");
        assertThat(cluster.get(CronJobV2.class, "report").getSpec().schedule())
                .isEqualTo(new Schedule("30", "4", "*", "*", "*"));
    }

    @Test
    void convertsWithoutDataLoss() {
        RoundTrip.of(new CronJobVersions().cronJobConversion())
                .with("spec.schedule", random -> "%d */%d * * 1-5".formatted(random.nextInt(60), random.nextInt(1, 24)))
                .verify();
    }
}
