package com.example.cronjob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.operator.Now;
import io.davit.operator.Resources;
import io.davit.operator.Stalled;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No cluster at all: the methods are functions. */
class CronJobsTest {

    final CronJobs jobs = new CronJobs();

    static CronJob every5Minutes(CronJob.Concurrency concurrency) {
        var cron = new CronJob();
        cron.getMetadata().setName("report");
        cron.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        cron.setSpec(new CronJob.Spec("*/5 * * * *", new JobTemplateSpec(), concurrency, false, 3600, 1, 1));
        return cron;
    }

    static Job ended(Job run) {
        return new JobBuilder(run)
                .withNewStatus()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    @Test
    void requeuesForTheFirstRun() {
        var now = Now.at("2026-01-01T00:04:00Z");
        assertThat(jobs.runs(every5Minutes(CronJob.Concurrency.Allow), List.of(), now)).isEmpty();
        assertThat(now.next()).contains(Instant.parse("2026-01-01T00:05:00Z"));
    }

    @Test
    void startsTheLatestMissedRunOnly() {
        var runs = jobs.runs(every5Minutes(CronJob.Concurrency.Allow), List.of(), Now.at("2026-01-01T00:16:00Z"));
        assertThat(runs).singleElement()
                .extracting(Resources::name)
                .isEqualTo("report-" + Instant.parse("2026-01-01T00:15:00Z").getEpochSecond() / 60);
        assertThat(jobs.runs(every5Minutes(CronJob.Concurrency.Allow), runs, Now.at("2026-01-01T00:17:00Z")))
                .isEqualTo(runs);
    }

    @Test
    void forbidWaitsAndReplaceReplaces() {
        var first = jobs.runs(every5Minutes(CronJob.Concurrency.Allow), List.of(), Now.at("2026-01-01T00:05:00Z"));
        var later = Now.at("2026-01-01T00:10:00Z");
        assertThat(jobs.runs(every5Minutes(CronJob.Concurrency.Forbid), first, later)).isEqualTo(first);
        assertThat(jobs.runs(every5Minutes(CronJob.Concurrency.Replace), first, later))
                .hasSize(1)
                .doesNotContainAnyElementsOf(first);
        assertThat(jobs.runs(every5Minutes(CronJob.Concurrency.Allow), first, later)).hasSize(2).containsAll(first);
    }

    @Test
    void deletesOldRuns() {
        var cron = every5Minutes(CronJob.Concurrency.Allow);
        var one = jobs.runs(cron, List.of(), Now.at("2026-01-01T00:05:00Z")).stream().map(CronJobsTest::ended).toList();
        var two = jobs.runs(cron, one, Now.at("2026-01-01T00:10:00Z")).stream().map(CronJobsTest::ended).toList();
        assertThat(two).hasSize(2);
        assertThat(jobs.runs(cron, two, Now.at("2026-01-01T00:11:00Z"))).hasSize(1).doesNotContainAnyElementsOf(one);
    }

    @Test
    void rejectsAnInvalidSpec() {
        var cron = every5Minutes(CronJob.Concurrency.Allow);
        cron.setSpec(new CronJob.Spec("at noon", null, null, false, 0, 0, 0));
        assertThatThrownBy(() -> jobs.schedule(cron)).isInstanceOf(Stalled.class).hasMessageContaining("spec.schedule");
    }
}
